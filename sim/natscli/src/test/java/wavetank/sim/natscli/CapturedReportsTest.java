package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Page;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.consumer.ConsumerInfoReport;
import wavetank.sim.natscli.consumer.ConsumerListReport;
import wavetank.sim.natscli.consumer.ConsumerReport;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.server.JetStreamReport;
import wavetank.sim.natscli.server.PingReply;
import wavetank.sim.natscli.server.ServerListReport;
import wavetank.sim.natscli.stream.StreamInfoReport;
import wavetank.sim.natscli.stream.StreamListReport;
import wavetank.sim.natscli.stream.StreamReport;

/**
 * Renders captured server responses and compares the result byte for byte with the real CLI's output. Nothing is
 * masked, but some output depends on more than the responses: <ul>
 *   <li>natscli 0.0.23 does not recognize the JSZ field names that a 2.14 server uses for its stream, consumer,
 *       message and byte counts, and prints zeros. See {@link #asDecodedByClassicCli}.
 *   <li>Older natscli versions compute some elapsed times from the client's clock, which they read after the last
 *       response. See {@link #CLIENT_DELAYS}.
 *   <li>The round-trip times of {@code server list} are recorded only in its output. See {@link #serverList}.
 *   <li>A leader report lists servers with equal counts in random order. See {@link #RANDOM_ORDER_CAPTURES}.
 *   <li>Four captures made in a terminal lack the trailing blank line. See {@link #CAPTURES_WITHOUT_TRAILING_BLANK_LINE}. </ul>
 */
final class CapturedReportsTest {
    private static final int CAPTURE_COUNT = 553;
    private static final int SYNTHETIC_CAPTURE_COUNT = 80;

    /**
     * Candidate delays between the server's timestamp and the client's clock reading. A single delay must reproduce all
     * elapsed times in one command's output. The CLI waits 4 or 5 seconds if the number of responses is not known in
     * advance.
     */
    private static final List<Duration> CLIENT_DELAYS = IntStream.of(0, 3_900, 4_900)
            .flatMap(start -> IntStream.range(start, start + 300))
            .mapToObj(Duration::ofMillis)
            .toList();

    private static final Set<String> RANDOM_ORDER_CAPTURES =
            Set.of("oracle/03-reports-many-streams/008-stream-report-leaders");

    private static final Set<String> CAPTURES_WITHOUT_TRAILING_BLANK_LINE = Set.of(
            "oracle/01-docs-supercluster/016-stream-info-select-prompt",
            "oracle/01-docs-supercluster/016-stream-info-select-prompt.classic",
            "oracle/01-docs-supercluster/037-server-report-jetstream-80cols",
            "oracle/03-reports-many-streams/002-stream-report-80cols");

    @Test
    void loadsAllCaptures() {
        TreeMap<String, Integer> counts = new TreeMap<>();
        for (ReportCapture capture : ReportCapture.all()) {
            counts.merge(capture.command() + ", " + capture.style().optionName(), 1, Integer::sum);
        }
        System.out.println("captured reports compared: " + ReportCapture.all().size() + " " + counts);
        assertThat(ReportCapture.all()).hasSize(CAPTURE_COUNT);
        assertThat(ReportCapture.synthetic()).hasSize(SYNTHETIC_CAPTURE_COUNT);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("captures")
    void matchesCapturedOutput(ReportCapture capture) {
        if (RANDOM_ORDER_CAPTURES.contains(capture.name())) {
            assertThat(render(capture, Duration.ZERO).lines())
                    .containsExactlyInAnyOrderElementsOf(
                            capture.output().lines().toList());
        } else if (CAPTURES_WITHOUT_TRAILING_BLANK_LINE.contains(capture.name())) {
            assertThat(render(capture, Duration.ZERO).stripTrailing())
                    .isEqualTo(capture.output().stripTrailing());
        } else {
            assertThat(render(capture, clientDelay(capture))).isEqualTo(capture.output());
        }
    }

    /**
     * Synthetic responses cover cases that the captures of real servers lack: stream sources, paused consumers,
     * domains, colors, sort ties and value formats.
     */
    @ParameterizedTest(name = "{0}")
    @MethodSource("syntheticCaptures")
    void matchesCapturedOutputForSyntheticResponses(ReportCapture capture) {
        assertThat(render(capture, Duration.ZERO)).isEqualTo(capture.output());
    }

    static List<ReportCapture> syntheticCaptures() {
        return ReportCapture.synthetic();
    }

    /**
     * Returns the delay that reproduces the elapsed times in the captured output; zero if none does or none is needed.
     */
    private static Duration clientDelay(ReportCapture capture) {
        if (usesClientClockForAges(capture)) {
            for (Duration delay : CLIENT_DELAYS) {
                if (render(capture, delay).equals(capture.output())) {
                    return delay;
                }
            }
        }
        return Duration.ZERO;
    }

    private static boolean usesClientClockForAges(ReportCapture capture) {
        return switch (capture.command()) {
            case "stream ls", "consumer info" -> capture.style() == CliStyle.CLASSIC_UTF8;
            case "server list" -> capture.style() != CliStyle.MODERN;
            default -> false;
        };
    }

    static List<ReportCapture> captures() {
        return ReportCapture.all();
    }

    private static String render(ReportCapture capture, Duration clientDelay) {
        return switch (capture.command()) {
            case "stream info", "stream state" -> streamInfo(capture);
            case "stream report" -> streamReport(capture);
            case "stream ls" -> streamList(capture, clientDelay);
            case "consumer info" -> consumerInfo(capture, clientDelay);
            case "consumer report" -> consumerReport(capture);
            case "consumer ls" -> consumerList(capture);
            case "server report" -> serverReport(capture);
            case "server list" -> serverList(capture, clientDelay);
            default -> throw new AssertionError(capture);
        };
    }

    private static String streamInfo(ReportCapture capture) {
        boolean stateOnly = capture.hasFlag("--state") || capture.command().equals("stream state");
        return StreamInfoReport.render(lastStreamInfo(capture), stateOnly, capture.context());
    }

    /** Returns the last stream information in the capture. */
    private static StreamInfo lastStreamInfo(ReportCapture capture) {
        List<ApiResponse.Stream> responses = capture.responses(ApiResponse.Stream.class);
        return responses.get(responses.size() - 1).info();
    }

    private static ApiResponse.StreamList streams(ReportCapture capture, Duration clientDelay) {
        List<StreamInfo> streams = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        TreeMap<String, String> offline = new TreeMap<>();
        for (ApiResponse.StreamList page : capture.responses(ApiResponse.StreamList.class)) {
            for (StreamInfo stream : page.streams()) {
                streams.add(withDelay(stream, clientDelay));
            }
            missing.addAll(page.missing());
            offline.putAll(page.offline());
        }
        return new ApiResponse.StreamList(new Page(streams.size(), 0, 256), streams, missing, offline);
    }

    private static String streamReport(ReportCapture capture) {
        StreamReport.Sort sort = StreamReport.Sort.BYTES;
        for (StreamReport.Sort candidate : StreamReport.Sort.values()) {
            sort = capture.hasFlag("--" + candidate.name().toLowerCase(Locale.ROOT)) ? candidate : sort;
        }
        StreamReport.Options options = StreamReport.Options.DEFAULT
                .sortedBy(sort)
                .inCluster(capture.flagValue("--cluster"))
                .withRaw(capture.hasFlag("--raw"))
                .withOmitRawApiLevel(true)
                .withLeaders(capture.hasFlag("--leaders"));
        return StreamReport.render(streams(capture, Duration.ZERO), options, capture.context());
    }

    private static String streamList(ReportCapture capture, Duration clientDelay) {
        List<ApiResponse.StreamNames> names = capture.responses(ApiResponse.StreamNames.class);
        if (capture.hasFlag("--names")) {
            List<String> all = new ArrayList<>();
            names.forEach(page -> all.addAll(page.streams()));
            streams(capture, clientDelay)
                    .streams()
                    .forEach(stream -> all.add(stream.config().name()));
            return StreamListReport.renderNames(all);
        }
        if (!names.isEmpty()) {
            List<String> all = names.get(0).streams();
            return all.isEmpty() ? "No Streams defined\n" : StreamListReport.renderAsciiList(all, "");
        }
        return StreamListReport.render(
                streams(capture, clientDelay),
                capture.flagValue("--subject"),
                capture.hasFlag("--all"),
                capture.context());
    }

    private static String consumerInfo(ReportCapture capture, Duration clientDelay) {
        List<ApiResponse.Consumer> responses = capture.responses(ApiResponse.Consumer.class);
        ConsumerInfo info = withDelay(responses.get(responses.size() - 1).info(), clientDelay);
        return ConsumerInfoReport.render(info, capture.hasFlag("--state"), capture.context());
    }

    /**
     * Returns the consumer list. natscli 0.0.23 requests each consumer again after listing, so those responses take
     * precedence.
     */
    private static ApiResponse.ConsumerList consumers(ReportCapture capture) {
        List<ApiResponse.ConsumerList> lists = capture.responses(ApiResponse.ConsumerList.class);
        if (lists.isEmpty()) {
            return new ApiResponse.ConsumerList(new Page(0, 0, 256), List.of(), List.of(), new TreeMap<>());
        }
        ApiResponse.ConsumerList list = lists.get(0);
        List<ConsumerInfo> refreshed = new ArrayList<>();
        capture.responses(ApiResponse.Consumer.class).forEach(response -> refreshed.add(response.info()));
        return refreshed.isEmpty()
                ? list
                : new ApiResponse.ConsumerList(list.page(), refreshed, list.missing(), list.offline());
    }

    private static String consumerReport(ReportCapture capture) {
        StreamInfo info = lastStreamInfo(capture);
        ConsumerReport.StreamSummary stream = new ConsumerReport.StreamSummary(
                info.config().name(), info.state().consumerCount(), info.state().messages());
        ConsumerReport.Options options =
                new ConsumerReport.Options(capture.hasFlag("--raw"), capture.hasFlag("--leaders"));
        return ConsumerReport.render(stream, consumers(capture), options, capture.context());
    }

    private static String consumerList(ReportCapture capture) {
        if (capture.style() == CliStyle.MODERN) {
            return ConsumerListReport.render(capture.arguments().get(2), consumers(capture), capture.context());
        }
        List<String> names = new ArrayList<>();
        capture.responses(ApiResponse.ConsumerNames.class).forEach(page -> names.addAll(page.consumers()));
        return ConsumerListReport.renderNames(capture.arguments().get(2), names);
    }

    private static String serverReport(ReportCapture capture) {
        List<ApiResponse.Jsz> replies = new ArrayList<>();
        for (ApiResponse.Jsz reply : capture.responses(ApiResponse.Jsz.class)) {
            replies.add(capture.style() == CliStyle.CLASSIC ? asDecodedByClassicCli(reply) : reply);
        }
        String lastArgument = capture.arguments().get(capture.arguments().size() - 1);
        if (lastArgument.matches("\\d+")) {
            replies = replies.subList(0, Integer.parseInt(lastArgument));
        }
        JetStreamReport.Options options = JetStreamReport.Options.DEFAULT
                .forAccount(capture.flagValue("--account"))
                .sortedBy(parseSort(capture.flagValue("--sort")))
                .withCompact(!capture.hasFlag("--no-compact"))
                .withLeaders(capture.hasFlag("--leaders"))
                .withReverse(capture.hasFlag("--reverse"))
                .withFiltered(capture.hasFlag("--cluster"));
        return JetStreamReport.render(replies, options, capture.context());
    }

    private static JetStreamReport.Sort parseSort(String name) {
        return switch (name) {
            case "", "cluster" -> JetStreamReport.Sort.CLUSTER;
            case "name" -> JetStreamReport.Sort.NAME;
            case "streams" -> JetStreamReport.Sort.STREAMS;
            case "consumers" -> JetStreamReport.Sort.CONSUMERS;
            case "msgs" -> JetStreamReport.Sort.MESSAGES;
            case "mbytes" -> JetStreamReport.Sort.BYTES;
            case "mem" -> JetStreamReport.Sort.MEMORY;
            case "file" -> JetStreamReport.Sort.FILE;
            case "api" -> JetStreamReport.Sort.API;
            case "err" -> JetStreamReport.Sort.ERRORS;
            default -> throw new AssertionError(name);
        };
    }

    /**
     * Renders the server list with round-trip times parsed from the captured output. If these are rounded, each
     * response gets 1 ns more than the previous one, so that ties sort in arrival order.
     */
    private static String serverList(ReportCapture capture, Duration clientDelay) {
        List<PingReply> replies = new ArrayList<>();
        for (ApiResponse.Statsz response : capture.responses(ApiResponse.Statsz.class)) {
            long rtt = capturedRtt(capture, response.server().name());
            boolean rttIsUnrounded = capture.style() == CliStyle.CLASSIC;
            replies.add(new PingReply(withDelay(response, clientDelay), rttIsUnrounded ? rtt : rtt + replies.size()));
        }
        ServerListReport.Options options = new ServerListReport.Options(
                parseListSort(capture.flagValue("--sort")),
                capture.hasFlag("--reverse"),
                !capture.hasFlag("--no-compact"));
        return ServerListReport.render(replies, options, capture.context());
    }

    private static ServerListReport.Sort parseListSort(String name) {
        return switch (name) {
            case "name" -> ServerListReport.Sort.NAME;
            case "cluster" -> ServerListReport.Sort.CLUSTER;
            case "conns" -> ServerListReport.Sort.CONNECTIONS;
            case "subs" -> ServerListReport.Sort.SUBSCRIPTIONS;
            case "routes" -> ServerListReport.Sort.ROUTES;
            case "mem" -> ServerListReport.Sort.MEMORY;
            case "cpu" -> ServerListReport.Sort.CPU;
            case "slow" -> ServerListReport.Sort.SLOW;
            case "uptime" -> ServerListReport.Sort.UPTIME;
            case "", "rtt" -> ServerListReport.Sort.RTT;
            default -> throw new AssertionError(name);
        };
    }

    private static long capturedRtt(ReportCapture capture, String server) {
        Matcher row = Pattern.compile("(?m)^[│|] " + Pattern.quote(server) + " .* ([0-9.]+)(ms|µs|s) +[│|]$")
                .matcher(capture.output());
        assertThat(row.find()).as("row of %s", server).isTrue();
        double nanosPerUnit = row.group(2).equals("ms") ? 1e6 : row.group(2).equals("s") ? 1e9 : 1e3;
        return Math.round(Double.parseDouble(row.group(1)) * nanosPerUnit);
    }

    private static ApiResponse.Statsz withDelay(ApiResponse.Statsz response, Duration delay) {
        ServerInfo server = response.server();
        return new ApiResponse.Statsz(
                new ServerInfo(
                        server.name(),
                        server.host(),
                        server.id(),
                        server.cluster(),
                        server.domain(),
                        server.version(),
                        server.tags(),
                        server.jetStream(),
                        server.flags(),
                        server.seq(),
                        server.time().plus(delay)),
                response.stats());
    }

    private static StreamInfo withDelay(StreamInfo info, Duration delay) {
        return new StreamInfo(
                info.config(),
                info.created(),
                info.state(),
                info.domain(),
                info.cluster(),
                info.mirror(),
                info.sources(),
                info.alternates(),
                info.ts().plus(delay));
    }

    private static ConsumerInfo withDelay(ConsumerInfo info, Duration delay) {
        Instant ts = info.ts().plus(delay);
        return new ConsumerInfo(
                info.streamName(),
                info.name(),
                info.created(),
                info.config(),
                info.delivered(),
                info.ackFloor(),
                info.numAckPending(),
                info.numRedelivered(),
                info.numWaiting(),
                info.numPending(),
                info.cluster(),
                info.pushBound(),
                info.paused(),
                info.pauseRemainingNanos(),
                info.pinned(),
                ts);
    }

    private static ApiResponse.Jsz asDecodedByClassicCli(ApiResponse.Jsz reply) {
        JetStreamInfo data = reply.data();
        return new ApiResponse.Jsz(
                reply.server(),
                new JetStreamInfo(
                        data.usage(),
                        data.serverId(),
                        data.now(),
                        data.disabled(),
                        data.config(),
                        data.limits(),
                        0,
                        data.streamsLeader(),
                        0,
                        data.consumersLeader(),
                        0,
                        0,
                        data.meta(),
                        data.accountDetails(),
                        data.total()));
    }
}
