package wavetank.sim.natscli.check;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import wavetank.sim.json.natscli.ReportJson;
import wavetank.sim.json.natscli.ReportJson.Metric;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/**
 * The status messages and metrics of a {@code server check}, and their output formats. The natscli v0.4.0 layout is
 * used regardless of the selected CLI output style.
 */
final class CheckResult {
    private static final int MIN_PLAIN_EXPONENT = -4;
    private static final int MIN_SCIENTIFIC_EXPONENT = 6;

    private final String suite;
    private final String name;
    private final List<String> okMessages = new ArrayList<>();
    private final List<String> warningMessages = new ArrayList<>();
    private final List<String> criticalMessages = new ArrayList<>();
    private final List<Metric> metrics = new ArrayList<>();

    /**
     * Creates an empty result.
     *
     * @param suite type of check, for example {@code meta}
     * @param name display name of the checked item
     */
    CheckResult(String suite, String name) {
        this.suite = suite;
        this.name = name;
    }

    void ok(String text) {
        okMessages.add(text);
    }

    void warn(String text) {
        warningMessages.add(text);
    }

    void critical(String text) {
        criticalMessages.add(text);
    }

    boolean isOk() {
        return warningMessages.isEmpty() && criticalMessages.isEmpty();
    }

    /** Adds an integer metric without thresholds. */
    void addMetric(String metric, long value, String unit, String help) {
        addMetric(metric, value, 0L, 0L, unit, help);
    }

    /** Adds an integer metric. A threshold of 0 means that there is none. */
    void addMetric(String metric, long value, long warning, long critical, String unit, String help) {
        addMetric(metric, (double) value, (double) warning, (double) critical, unit, help);
    }

    void addMetric(String metric, double value, double warning, double critical, String unit, String help) {
        metrics.add(new Metric(metric, value, warning, critical, unit, help));
    }

    /** Returns the Nagios exit code: 0 for OK, 1 for warning, 2 for critical. */
    int exitCode() {
        return criticalMessages.isEmpty() ? warningMessages.isEmpty() ? 0 : 1 : 2;
    }

    private String status() {
        return List.of("OK", "WARNING", "CRITICAL").get(exitCode());
    }

    /**
     * Renders the result, ending with a newline.
     *
     * @param format {@code nagios}, {@code json}, {@code prometheus} or {@code text}
     * @param namespace prefix of the Prometheus metric names
     */
    String render(String format, String namespace, ReportContext context) {
        return switch (format) {
                    case "json" ->
                        ReportJson.formatCheck(new ReportJson.Check(
                                status(), suite, name, warningMessages, criticalMessages, okMessages, metrics));
                    case "prometheus" -> formatPrometheus(namespace + "_" + suite + "_");
                    case "text" -> formatText(context.withModernStyle());
                    default -> formatNagios();
                }
                + "\n";
    }

    // ---- Nagios

    private String formatNagios() {
        List<String> parts = new ArrayList<>(List.of(status(), name));
        criticalMessages.forEach(item -> parts.add("Crit:" + item));
        warningMessages.forEach(item -> parts.add("Warn:" + item));
        okMessages.forEach(item -> parts.add("OK:" + item));
        if (!metrics.isEmpty()) {
            parts.add("|");
            metrics.forEach(item -> parts.add(formatNagios(item)));
        }
        return String.join(" ", parts);
    }

    /** Formats a metric as value, warning threshold and critical threshold: {@code peers=6;6;6}. */
    private static String formatNagios(Metric metric) {
        int decimals = metric.unit().equals("s") ? 4 : 0;
        StringBuilder text = new StringBuilder(metric.name())
                .append('=')
                .append(Humanize.fixedDecimals(metric.value(), decimals))
                .append(metric.unit());
        if (metric.warning() != 0 || metric.critical() != 0) {
            text.append(';').append(metric.warning() == 0 ? "" : Humanize.fixedDecimals(metric.warning(), decimals));
        }
        if (metric.critical() != 0) {
            text.append(';').append(Humanize.fixedDecimals(metric.critical(), decimals));
        }
        return text.toString();
    }

    // ---- text

    private String formatText(ReportContext context) {
        StringBuilder out = new StringBuilder(name + ": " + status() + "\n\n");
        if (okMessages.size() + warningMessages.size() + criticalMessages.size() > 0) {
            TextTable table = TextTable.titled("").header("Status", "Message");
            okMessages.forEach(item -> table.row("OK", item));
            warningMessages.forEach(item -> table.row("Warning", item));
            criticalMessages.forEach(item -> table.row("Critical", item));
            out.append("Status Detail\n\n").append(table.render(context));
        }
        if (!metrics.isEmpty()) {
            TextTable table = TextTable.titled("")
                    .header("Metric", "Value", "Unit", "Critical Threshold", "Warning Threshold", "Description");
            metrics.forEach(item -> table.row(
                    item.name(),
                    Humanize.commas(item.value()),
                    item.unit(),
                    Humanize.commas(item.critical()),
                    Humanize.commas(item.warning()),
                    item.help()));
            out.append("\nCheck Metrics\n\n").append(table.render(context));
        }
        return out.toString();
    }

    // ---- Prometheus

    /** Formats the metrics and the status code as gauges, sorted by name. */
    private String formatPrometheus(String prefix) {
        TreeMap<String, String> gauges = new TreeMap<>();
        String itemLabel = "{item=\"" + name.replace('"', '.') + "\"";
        for (Metric metric : metrics) {
            String help = metric.help().isEmpty() ? "Data about the NATS CLI check " + suite : metric.help();
            gauges.put(
                    prefix + metric.name(),
                    gauge(prefix + metric.name(), help, itemLabel + "} " + formatGoFloat(metric.value())));
        }
        String statusMetric = prefix + "status_code";
        gauges.put(
                statusMetric,
                gauge(
                        statusMetric,
                        "Nagios compatible status code for " + suite,
                        itemLabel + ",status=\"" + status() + "\"} " + exitCode()));
        return String.join("", gauges.values());
    }

    private static String gauge(String name, String help, String labelsAndValue) {
        return "# HELP " + name + " " + help + "\n# TYPE " + name + " gauge\n" + name + labelsAndValue + "\n";
    }

    /**
     * Formats a number in Go's shortest form, which uses an exponent from one million up: {@code 2700},
     * {@code 2.4e+07}.
     */
    private static String formatGoFloat(double value) {
        BigDecimal exact = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        int exponent = exact.precision() - exact.scale() - 1;
        if (value == 0 || (exponent >= MIN_PLAIN_EXPONENT && exponent < MIN_SCIENTIFIC_EXPONENT)) {
            return exact.toPlainString();
        }
        return exact.movePointLeft(exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent);
    }
}
