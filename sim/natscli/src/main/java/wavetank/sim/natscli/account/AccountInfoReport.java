package wavetank.sim.natscli.account;

import wavetank.core.api.AccountInfo;
import wavetank.core.api.AccountLimits;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColumnBlock;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;

/**
 * Output of {@code account info}: the user, the connection and the account's JetStream usage. The natscli v0.4.0 layout
 * is used regardless of the {@link CliStyle}.
 */
public final class AccountInfoReport {
    /**
     * Details of the CLI's connection, from the handshake and {@code $SYS.REQ.USER.INFO}.
     *
     * @param account account ID
     * @param accountName display name of the account
     * @param rttNanos round-trip time to the server
     * @param maxPayload maximum payload size in bytes
     * @param url server URL that the client used
     * @param address host and port
     */
    public record ConnectionDetails(
            String user,
            String account,
            String accountName,
            boolean systemAccount,
            long clientId,
            String clientIp,
            long rttNanos,
            boolean headers,
            long maxPayload,
            String cluster,
            String url,
            String address,
            String serverId,
            String serverVersion,
            String serverName) {}

    private AccountInfoReport() {}

    /** Renders the report, without a trailing blank line. */
    public static String render(ConnectionDetails connection, AccountInfo account, ReportContext context) {
        ColumnBlock columns = connectionSection(connection);
        String domain = account.domain().isEmpty() ? "" : " for domain " + account.domain();
        columns.section("JetStream Account Information" + domain)
                .section("Account Usage")
                .rowIfNotEmpty("Domain", account.domain())
                .row("Storage", Humanize.bytes(account.storage()))
                .row("Memory", Humanize.bytes(account.memory()))
                .row("Streams", Humanize.commas(account.streams()))
                .row("Consumers", Humanize.commas(account.consumers()))
                .section("Account Limits")
                .row("Max Message Payload", Humanize.bytes(connection.maxPayload()))
                .indent(2)
                .section("Tier: Default")
                .indent(6);
        addLimits(columns, account);
        return columns.render(context.withModernStyle());
    }

    /**
     * Renders the report without the JetStream section, after the JetStream request has failed.
     *
     * @param reason the sentence that explains the failure
     */
    static String renderWithoutJetStream(ConnectionDetails connection, String reason, ReportContext context) {
        return connectionSection(connection).render(context.withModernStyle()) + "\n    " + reason + "\n";
    }

    private static ColumnBlock connectionSection(ConnectionDetails connection) {
        return new ColumnBlock("Account Information")
                .row("User", connection.user())
                .row("Account", connection.accountName() + " (" + connection.account() + ")")
                .row("System Account", Boolean.toString(connection.systemAccount()))
                .row("Expires", "never")
                .row("Client ID", Humanize.commas(connection.clientId()))
                .row("Client IP", connection.clientIp())
                .row("RTT", Humanize.duration(CliStyle.MODERN, connection.rttNanos()))
                .row("Headers Supported", Boolean.toString(connection.headers()))
                .row("Maximum Payload", Humanize.bytes(connection.maxPayload()))
                .rowIfNotEmpty("Connected Cluster", connection.cluster())
                .row("Connected URL", connection.url())
                .row("Connected Address", connection.address())
                .row("Connected Server ID", connection.serverId())
                .row("Connected Server Version", connection.serverVersion())
                .row("Connected Server Name", connection.serverName())
                .row("TLS Connection", "no");
    }

    private static void addLimits(ColumnBlock columns, AccountInfo account) {
        AccountLimits limits = account.limits();
        columns.section("Configuration Requirements")
                .row("Stream Requires Max Bytes Set", Boolean.toString(limits.maxBytesRequired()))
                .row("Consumer Maximum Ack Pending", formatLimit(limits.maxAckPending()))
                .section("Stream Resource Usage Limits")
                .row("Memory", formatUsage(account.memory(), limits.maxMemory(), account.reservedMemory()))
                .row("Memory Per Stream", formatPerStreamLimit(limits.memoryMaxStreamBytes()))
                .row("Storage", formatUsage(account.storage(), limits.maxStorage(), account.reservedStorage()))
                .row("Storage Per Stream", formatPerStreamLimit(limits.storageMaxStreamBytes()))
                .row("Streams", Humanize.commas(account.streams()) + " of " + formatLimit(limits.maxStreams()))
                .row(
                        "Consumers",
                        limits.maxConsumers() < 0
                                ? "Unlimited"
                                : "Maximum " + Humanize.commas(limits.maxConsumers()) + " per stream");
    }

    private static String formatLimit(long limit) {
        return limit < 0 ? "Unlimited" : Humanize.commas(limit);
    }

    /** Formats usage against a limit. The trailing space when nothing is reserved matches the real CLI. */
    private static String formatUsage(long used, long limit, long reserved) {
        String max = limit < 0 ? "Unlimited" : Humanize.bytes(limit);
        String reservedNote = reserved > 0 ? "(" + Humanize.bytes(reserved) + " reserved)" : "";
        return Humanize.bytes(used) + " of " + max + " " + reservedNote;
    }

    private static String formatPerStreamLimit(long limit) {
        return limit <= 0 ? "Unlimited" : Humanize.bytes(limit);
    }
}
