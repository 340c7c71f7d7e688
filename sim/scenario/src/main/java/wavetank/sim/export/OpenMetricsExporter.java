package wavetank.sim.export;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;

/**
 * Exports a run as OpenMetrics text, as if Prometheus had scraped every server once per virtual second. Timestamps use
 * the simulated wall clock. Labels identify a server, stream, consumer or group but never describe its current state,
 * so a series continues across leader changes.
 */
public final class OpenMetricsExporter extends NoOpOutput implements RunExporter, ClusterObserver {
    /** A metric with one label set. {@code labels} is already formatted. */
    private record Series(MetricFamily family, String labels) implements Comparable<Series> {
        private static final Comparator<Series> ORDER =
                Comparator.comparing(Series::family).thenComparing(Series::labels);

        @Override
        public int compareTo(Series other) {
            return ORDER.compare(this, other);
        }
    }

    /** Limit on the total number of samples in all series. This many samples produce about 40 MB of text. */
    private static final int MAX_SAMPLES = 400_000;

    private final Consumer<String> sink;
    private final TimeSeriesSampler<Series> sampler = new TimeSeriesSampler<>(Micros.SECOND, MAX_SAMPLES);
    private final SortedMap<String, Integer> electionCounts = new TreeMap<>();
    private final SortedMap<String, Integer> pubAckCounts = new TreeMap<>();
    private int activeFaults;
    private @Nullable ScenarioRun run;

    /**
     * Creates an exporter.
     *
     * @param sink receives the OpenMetrics text when the run ends
     */
    public OpenMetricsExporter(Consumer<String> sink) {
        this.sink = sink;
    }

    @Override
    public void attach(ScenarioRun scenarioRun) {
        run = scenarioRun;
        scenarioRun.addObserver(this);
        scenarioRun.onEachEvent(() -> {
            if (sampler.beginSampleIfDue(scenarioRun.time())) {
                sample(scenarioRun);
            }
        });
    }

    // ---- counters

    @Override
    public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
        if (leader) {
            electionCounts.merge(group, 1, Integer::sum);
        }
    }

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        pubAckCounts.merge(labels("account", account, "stream_name", ack.stream()), 1, Integer::sum);
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean healed) {
        activeFaults += healed ? -1 : 1;
    }

    // ---- sampled values

    private void sample(ScenarioRun scenarioRun) {
        for (SimServer server : scenarioRun.cluster().servers()) {
            String labels =
                    labels("server_id", server.name(), "server_name", server.name(), "cluster", server.cluster());
            put(MetricFamily.SERVER_UP, labels, server.isRunning() ? 1 : 0);
            JetStreamServer process = server.serverOrNull();
            ServerInspector inspector = server.inspectorOrNull();
            if (process != null && inspector != null) {
                sample(process.monitor().variables(), labels);
                sample(inspector, labels);
            }
        }
        scenarioRun.inspector().allGroups().forEach(group -> sample(scenarioRun, group));
        pubAckCounts.forEach((labels, count) -> put(MetricFamily.ACKNOWLEDGED, labels, count));
        put(MetricFamily.FAULTS, "", activeFaults);
    }

    private void put(MetricFamily family, String labels, long value) {
        sampler.put(new Series(family, labels), value);
    }

    private void sample(ServerVariables server, String labels) {
        ServerVariables.Counters counters = server.counters();
        put(MetricFamily.CONNECTIONS, labels, counters.connections());
        put(MetricFamily.SUBSCRIPTIONS, labels, counters.subscriptions());
        put(MetricFamily.IN_MSGS, labels, counters.in().msgs());
        put(MetricFamily.IN_BYTES, labels, counters.in().bytes());
        put(MetricFamily.OUT_MSGS, labels, counters.out().msgs());
        put(MetricFamily.OUT_BYTES, labels, counters.out().bytes());
        put(MetricFamily.SLOW_CONSUMERS, labels, counters.slowConsumers());
        JetStreamConfig config = server.jetStreamConfig();
        JetStreamUsage usage = server.jetStreamStats();
        if (config != null && usage != null) {
            put(MetricFamily.VARZ_MAX_MEMORY, labels, config.maxMemory());
            put(MetricFamily.VARZ_MAX_STORAGE, labels, config.maxStorage());
            put(MetricFamily.SERVER_MAX_MEMORY, labels, config.maxMemory());
            put(MetricFamily.SERVER_MAX_STORAGE, labels, config.maxStorage());
            put(MetricFamily.VARZ_MEMORY, labels, usage.memory());
            put(MetricFamily.VARZ_STORAGE, labels, usage.storage());
        }
    }

    private void sample(ServerInspector server, String labels) {
        long messages = 0;
        long bytes = 0;
        int consumers = 0;
        for (StreamNode stream : server.streams()) {
            StreamStore store = stream.store();
            messages += store.messages();
            bytes += store.bytes();
            String streamLabels = labels + "," + labels("account", stream.account(), "stream_name", stream.name());
            int streamConsumers = sampleConsumers(server, stream, streamLabels);
            consumers += streamConsumers;
            put(MetricFamily.STREAM_MESSAGES, streamLabels, store.messages());
            put(MetricFamily.STREAM_BYTES, streamLabels, store.bytes());
            put(MetricFamily.STREAM_FIRST_SEQ, streamLabels, store.firstSeq());
            put(MetricFamily.STREAM_LAST_SEQ, streamLabels, store.lastSeq());
            put(MetricFamily.STREAM_CONSUMERS, streamLabels, streamConsumers);
        }
        put(MetricFamily.SERVER_STREAMS, labels, server.streams().size());
        put(MetricFamily.SERVER_CONSUMERS, labels, consumers);
        put(MetricFamily.SERVER_MESSAGES, labels, messages);
        put(MetricFamily.SERVER_BYTES, labels, bytes);
    }

    /** Samples a stream's consumers on one server and returns their number. */
    private int sampleConsumers(ServerInspector server, StreamNode stream, String labels) {
        int count = 0;
        for (ConsumerAssignment assignment : server.assignments().consumers(stream.account(), stream.name())) {
            ConsumerNode consumer = server.consumer(stream.account(), stream.name(), assignment.name());
            if (consumer != null) {
                sample(consumer, stream.store(), labels + "," + labels("consumer_name", consumer.name()));
                count++;
            }
        }
        return count;
    }

    /**
     * Samples the replicated consumer state. The leader's local state is not used, because reading that state also
     * updates it, which would alter the simulation.
     */
    private void sample(ConsumerNode consumer, StreamStore store, String labels) {
        ConsumerState state = consumer.state();
        put(MetricFamily.DELIVERED_CONSUMER_SEQ, labels, state.deliveredConsumerSeq());
        put(MetricFamily.DELIVERED_STREAM_SEQ, labels, state.deliveredStreamSeq());
        put(MetricFamily.ACK_FLOOR_CONSUMER_SEQ, labels, state.ackFloorConsumerSeq());
        put(MetricFamily.ACK_FLOOR_STREAM_SEQ, labels, state.ackFloorStreamSeq());
        put(MetricFamily.NUM_ACK_PENDING, labels, state.pending().size());
        put(MetricFamily.NUM_REDELIVERED, labels, state.redelivered().size());
        put(
                MetricFamily.NUM_PENDING,
                labels,
                store.countFrom(
                        state.deliveredStreamSeq() + 1, consumer.config().filters()));
    }

    private void sample(ScenarioRun scenarioRun, GroupRef group) {
        RaftView leader = scenarioRun.inspector().leaderView(group);
        String leaderName =
                scenarioRun.inspector().leader(group).map(SimServer::name).orElse("");
        for (SimServer server : scenarioRun.inspector().peers(group)) {
            String labels = labels("group", group.text(), "server_name", server.name());
            put(MetricFamily.REPLICA_IS_LEADER, labels, leaderName.equals(server.name()) ? 1 : 0);
            RaftView view = scenarioRun.inspector().view(server, group);
            if (view != null) {
                put(MetricFamily.REPLICA_TERM, labels, view.term());
                put(MetricFamily.REPLICA_COMMIT, labels, view.commit());
            }
            if (leader != null) {
                put(MetricFamily.REPLICA_LAG, labels, leader.lag(server.index()));
            }
        }
        int electionCount = electionCounts.getOrDefault(scenarioRun.inspector().raftGroup(group), 0);
        put(MetricFamily.ELECTIONS, labels("group", group.text()), electionCount);
    }

    // ---- output

    /** Formats labels from alternating names and values. */
    static String labels(String... namesAndValues) {
        StringBuilder labels = new StringBuilder();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            labels.append(i == 0 ? "" : ",").append(namesAndValues[i]).append("=\"");
            labels.append(namesAndValues[i + 1]
                            .replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n"))
                    .append('"');
        }
        return labels.toString();
    }

    @Override
    public void onRunFinished(RunResult result) {
        ScenarioRun finishedRun = run;
        assert finishedRun != null : "the exporter is not attached to a run";
        long timelineStart = finishedRun.cluster().now() - finishedRun.time();
        StringBuilder text = new StringBuilder();
        MetricFamily previousFamily = null;
        for (var entry : sampler.allSeries().entrySet()) {
            MetricFamily family = entry.getKey().family();
            if (family != previousFamily) {
                appendFamilyHeader(text, family);
            }
            previousFamily = family;
            String labels = entry.getKey().labels();
            String series = family.metricName
                    + (family.isCounter ? "_total" : "")
                    + (labels.isEmpty() ? "" : "{" + labels + "}");
            TimeSeriesSampler.Samples samples = entry.getValue();
            for (int i = 0; i < samples.times.size() && samples.times.getLong(i) <= result.virtualMicros(); i++) {
                Instant at = finishedRun.cluster().spec().wallClockAt(timelineStart + samples.times.getLong(i));
                text.append(series)
                        .append(' ')
                        .append(samples.values.getLong(i))
                        .append(' ');
                text.append(formatTimestamp(at)).append('\n');
            }
        }
        sink.accept(text.append("# EOF\n").toString());
    }

    private static void appendFamilyHeader(StringBuilder text, MetricFamily family) {
        text.append("# TYPE ").append(family.metricName).append(family.isCounter ? " counter\n" : " gauge\n");
        text.append("# HELP ")
                .append(family.metricName)
                .append(' ')
                .append(family.help)
                .append('\n');
    }

    /** Formats Unix seconds with millisecond precision, the resolution of Prometheus. */
    private static String formatTimestamp(Instant at) {
        return String.format(Locale.ROOT, "%d.%03d", at.getEpochSecond(), at.getNano() / 1_000_000);
    }
}
