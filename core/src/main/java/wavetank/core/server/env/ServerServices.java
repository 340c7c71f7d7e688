package wavetank.core.server.env;

import java.util.SortedMap;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.ServerContext;
import wavetank.core.raft.LogLevel;

/**
 * The configuration and basic services of one server process. None of them depends on the server's replicas or on the
 * meta group, so every layer may use them.
 *
 * @param env scheduler, clock, random source and client outbox
 * @param nodes the servers known to this one
 * @param accounts the configured accounts, by name
 */
public record ServerServices(
        ServerSpec spec,
        ServerContext env,
        ServerRuntime runtime,
        ServerDisk disk,
        ServerDirectory directory,
        NodeRegistry nodes,
        SortedMap<String, AccountConfig> accounts,
        AdvisoryPublisher advisories,
        ApiResponder responder,
        TransferSubjects transferSubjects) {
    /** Returns this server's peer index. */
    public int self() {
        return spec.index();
    }

    /** Returns an account's limits. An unknown account is unlimited. */
    public AccountLimits limits(String account) {
        AccountConfig config = accounts.get(account);
        return config == null ? AccountLimits.UNLIMITED : config.limits();
    }

    /** Writes a line to the server log. */
    public void log(LogLevel level, String line) {
        runtime.log(level, line);
    }
}
