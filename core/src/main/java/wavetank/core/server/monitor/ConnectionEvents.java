package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.HashMap;
import java.util.Map;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerServices;

/**
 * Publishes client connect, disconnect and connection count events in the system account. A server that is stopping
 * publishes none.
 */
public final class ConnectionEvents {
    /** Interval between the repeated connection count events of an account (NATS {@code eventsHBInterval}). */
    private static final long PERIOD = 30 * SECOND;

    private final ServerServices server;
    private final ServerStatus status;
    private final ServerReporter reporter;
    private final AccountzHandler accounts;

    /**
     * The number of times that each account's connection count has been updated. A scheduled periodic update is skipped
     * if this number has changed since it was scheduled.
     */
    private final Map<String, Long> updateCounts = new HashMap<>();

    public ConnectionEvents(ServerServices server, ServerStatus status, ServerReporter reporter) {
        this.server = server;
        this.status = status;
        this.reporter = reporter;
        this.accounts = new AccountzHandler(status);
    }

    public void onConnected(ClientInfo client) {
        if (hasInterest(Advisory.ClientConnect.subject(client.account()))) {
            publish(new Advisory.ClientConnect(reporter.nextServerInfo(), client));
        }
        publishConnectionCount(client.account());
    }

    public void onDisconnected(ClientInfo client, DataStats sent, DataStats received, String reason) {
        if (hasInterest(Advisory.ClientDisconnect.subject(client.account()))) {
            publish(new Advisory.ClientDisconnect(
                    reporter.nextServerInfo(), client, status.wallTime(), sent, received, reason));
        }
        publishConnectionCount(client.account());
    }

    /**
     * Publishes an account's connection count, and repeats it periodically while the count is positive (NATS
     * {@code sendAccConnsUpdate}).
     */
    private void publishConnectionCount(String account) {
        MonitorData.AccountStat stat = null;
        for (String subject : Advisory.AccountConnections.subjects(account)) {
            if (hasInterest(subject)) {
                stat = accounts.accountStat(account);
                publish(new Advisory.AccountConnections(subject, reporter.nextServerInfo(), stat));
            }
        }
        long generation = updateCounts.merge(account, 1L, Long::sum);
        if (stat != null && stat.connections() > 0) {
            server.env().scheduler().schedule(PERIOD, () -> {
                if (updateCounts.getOrDefault(account, 0L) == generation) {
                    publishConnectionCount(account);
                }
            });
        }
    }

    /**
     * Handles {@code $SYS.REQ.ACCOUNT.<account>.CONNS}. Sends no response if the account has no connections here (NATS
     * {@code connsRequest}).
     */
    public void respondWithConnectionCount(Inbox reply, String account) {
        MonitorData.AccountStat stat = accounts.accountStat(account);
        if (stat.connections() > 0) {
            Advisory advisory = new Advisory.AccountConnections(reply.subject(), reporter.nextServerInfo(), stat);
            server.runtime()
                    .reply(
                            reply,
                            new ApiResponse.AdvisoryEvent(server.advisories().toEvent(advisory)));
        }
    }

    private boolean hasInterest(String subject) {
        return !status.isStopping() && server.runtime().hasInterest(AccountConfig.SYSTEM_ACCOUNT, subject);
    }

    private void publish(Advisory advisory) {
        server.advisories().publish(AccountConfig.SYSTEM_ACCOUNT, advisory);
    }
}
