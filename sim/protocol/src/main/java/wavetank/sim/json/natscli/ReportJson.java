package wavetank.sim.json.natscli;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.ApiJson;

/**
 * The JSON output of {@code nats server report} and {@code nats server check}. All results are indented by two spaces
 * per level and have no trailing newline.
 */
public final class ReportJson {
    /**
     * The activity of an account, summed over all servers.
     *
     * @param servers the distinct servers, in order of first response
     */
    public record Account(
            String name,
            List<ServerConnection> connections,
            long inMessages,
            long outMessages,
            long inBytes,
            long outBytes,
            int subscriptions,
            List<ServerInfo> servers) {}

    /**
     * A stream or consumer and the JetStream API level that it requires.
     *
     * @param stream the stream name, marked with an asterisk if the stream itself requires a higher level than the
     *     downgrade target
     * @param consumer the consumer name; empty for a stream
     */
    public record Asset(String account, String stream, String consumer, int level) {}

    /**
     * A performance value measured by a check.
     *
     * @param warning the warning threshold; 0 for none
     */
    public record Metric(String name, double value, double warning, double critical, String unit, String help) {}

    /** The result of {@code server check … --format json}. */
    public record Check(
            String status,
            String suite,
            String name,
            List<String> warnings,
            List<String> criticals,
            List<String> oks,
            List<Metric> metrics) {}

    private ReportJson() {}

    /** Formats the output of {@code server check}. */
    public static String formatCheck(Check check) {
        return GoText.indent(GoJsonWriter.object(out -> {
            out.string("status", check.status());
            out.string("check_suite", check.suite());
            out.string("check_name", check.name());
            out.stringsUnlessEmpty("warning", check.warnings());
            out.stringsUnlessEmpty("critical", check.criticals());
            out.stringsUnlessEmpty("ok", check.oks());
            out.objects("perf_data", check.metrics(), (nested, metric) -> {
                nested.string("name", metric.name());
                nested.decimal("value", metric.value());
                nested.decimal("warning", metric.warning());
                nested.decimal("critical", metric.critical());
                nested.stringUnlessEmpty("unit", metric.unit());
            });
        }));
    }

    /** Formats the output of {@code server report connections}. */
    public static String formatConnections(List<ServerConnection> connections) {
        return formatArray(connections, ReportJson::write);
    }

    private static void write(GoJsonWriter out, ServerConnection item) {
        ApiJson.writeFields(out, item.connection());
        ApiJson.write(out, "server", item.server());
    }

    /** Formats the output of {@code server report accounts}. */
    public static String formatAccounts(List<Account> accounts) {
        return formatArray(accounts, ReportJson::write);
    }

    /** Formats the output of {@code server report accounts NAME}. */
    public static String formatAccount(Account account) {
        return GoText.indent(GoJsonWriter.object(out -> write(out, account)));
    }

    private static void write(GoJsonWriter out, Account account) {
        out.string("account", account.name());
        out.number("connections", account.connections().size());
        out.objects("connection_info", account.connections(), ReportJson::write);
        out.number("in_msgs", account.inMessages());
        out.number("out_msgs", account.outMessages());
        out.number("in_bytes", account.inBytes());
        out.number("out_bytes", account.outBytes());
        out.number("subscriptions", account.subscriptions());
        out.objects("server", account.servers(), ApiJson::writeFields);
    }

    /** Formats the output of {@code server report downgrade}. */
    public static String formatAssets(List<Asset> streams, List<Asset> consumers) {
        return GoText.indent(GoJsonWriter.object(out -> {
            out.objectsUnlessEmpty("streams", streams, (nested, item) -> {
                nested.string("account", item.account());
                nested.string("name", item.stream());
                nested.number("api_level", item.level());
            });
            out.objectsUnlessEmpty("consumers", consumers, (nested, item) -> {
                nested.string("account", item.account());
                nested.string("name", item.consumer());
                nested.string("stream", item.stream());
                nested.number("api_level", item.level());
            });
        }));
    }

    /** Formats the output of {@code server report cpu} and {@code mem}: one number per server name. */
    public static String formatNumbers(SortedMap<String, Double> numbers) {
        return GoText.indent(GoJsonWriter.object(out -> numbers.forEach(out::decimal)));
    }

    private static <T> String formatArray(List<T> elements, BiConsumer<GoJsonWriter, T> writer) {
        if (elements.isEmpty()) {
            return "null";
        }
        List<String> objects = new ArrayList<>();
        for (T item : elements) {
            objects.add(new String(GoJsonWriter.object(out -> writer.accept(out, item)), StandardCharsets.UTF_8));
        }
        return GoText.indent(("[" + String.join(",", objects) + "]").getBytes(StandardCharsets.UTF_8));
    }
}
