package wavetank.sim.natscli.server;

import java.util.List;
import java.util.Locale;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.LinePlot;

/** Output of {@code server ping}: the responding servers and their round-trip times. */
public final class ServerPingReport {
    private static final LinePlot.Layout PLOT_LAYOUT =
            new LinePlot.Layout(60, 15, 5, value -> Humanize.fixedDecimals(value, 2));
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long BUCKET_NANOS = 25 * NANOS_PER_MILLI;

    private ServerPingReport() {}

    /**
     * Renders the line of one response.
     *
     * @param withId whether to include the server ID ({@code --id})
     */
    public static String renderReply(PingReply reply, boolean withId) {
        String name =
                String.format(Locale.ROOT, "%-60s", reply.statsz().server().name());
        String id = withId ? reply.statsz().server().id() + " " : "";
        return id + name + " rtt=" + Humanize.goDuration(reply.rttNanos()) + "\n";
    }

    /**
     * Renders the statistics that follow the last response, starting with a blank line.
     *
     * @param expected number of servers expected to respond; 0 if unknown
     * @param graph whether to draw the distribution of response times
     */
    public static String renderSummary(List<PingReply> replies, int expected, boolean graph) {
        StringBuilder out = new StringBuilder("\n---- ping statistics ----\n");
        if (replies.isEmpty()) {
            out.append("no responses received\n");
        } else {
            out.append(statistics(replies)).append(graph ? "\n" + distribution(replies) : "");
        }
        if (replies.size() < expected) {
            out.append("\nMissing ").append(expected - replies.size()).append(" server(s)\n");
        }
        return out.toString();
    }

    private static String distribution(List<PingReply> replies) {
        long slowest = replies.stream().mapToLong(PingReply::rttNanos).max().orElse(0);
        double[] histogram = new double[(int) (slowest / BUCKET_NANOS) + 1];
        replies.forEach(reply -> histogram[(int) (reply.rttNanos() / BUCKET_NANOS)]++);
        return LinePlot.render(histogram, "Responses per 25ms", PLOT_LAYOUT);
    }

    /** Formats the statistics. Like the real CLI, it truncates times to whole milliseconds but prints two decimals. */
    private static String statistics(List<PingReply> replies) {
        long max = 0;
        long min = Long.MAX_VALUE;
        long sum = 0;
        for (PingReply reply : replies) {
            long millis = reply.rttNanos() / NANOS_PER_MILLI;
            max = Math.max(max, millis);
            min = Math.min(min, millis);
            sum += millis;
        }
        double average = (double) sum / replies.size();
        return replies.size() + " replies max: " + max + ".00" + " min: " + min + ".00" + " avg: "
                + Humanize.fixedDecimals(average, 2) + "\n";
    }
}
