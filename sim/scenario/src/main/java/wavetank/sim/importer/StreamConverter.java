package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.Subjects;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.StreamSpec;

/**
 * Converts captured streams and consumers into scenario specs, and adds an import note for each unsupported setting.
 */
final class StreamConverter {
    private static final String SECTION = "streams";
    private static final String OMITTED_NOTE = "omitted settings that the import does not keep";

    /** Prefix of the metadata keys that servers set themselves. */
    private static final String SERVER_METADATA_PREFIX = "_nats.";

    /** NATS {@code StreamDefaultDuplicatesWindow}. */
    private static final long DEFAULT_DUPLICATE_WINDOW_NANOS = 120_000_000_000L;

    private final CapturedCluster captured;
    private final ImportNotes notes;
    private final PreloadPlanner preloadPlanner;
    private final Set<String> capturedStreamNames = new TreeSet<>();

    StreamConverter(CapturedCluster captured, ImportNotes notes) {
        this.captured = captured;
        this.notes = notes;
        this.preloadPlanner = new PreloadPlanner(captured.streams(), notes);
        captured.streams()
                .forEach(stream -> capturedStreamNames.add(stream.config().name()));
    }

    List<StreamSpec> streams() {
        return captured.streams().stream().map(this::stream).toList();
    }

    private StreamSpec stream(CapturedCluster.Stream stream) {
        StreamConfig config = config(stream);
        boolean hasExplicitPlacement = stream.servers().size() == config.numReplicas();
        if (!hasExplicitPlacement && !stream.servers().isEmpty()) {
            notes.add(
                    SECTION,
                    "streams placed automatically because their peer count differed from their replica count",
                    config.name());
            notes.addInline(config.name(), "on " + String.join(", ", stream.servers()));
        }
        Optional<StreamSpec.Preload> messages = preloadPlanner.forStream(stream, config);
        return new StreamSpec(
                SourceLocation.UNKNOWN,
                stream.account(),
                config,
                messages,
                hasExplicitPlacement ? stream.servers() : List.of(),
                stream.leader().filter(leader -> hasExplicitPlacement && config.numReplicas() > 1),
                consumers(stream, messages, hasExplicitPlacement));
    }

    private StreamConfig config(CapturedCluster.Stream stream) {
        StreamConfig realConfig = stream.config();
        StreamConfigBuilder builder = realConfig.toBuilder()
                .numReplicas(Math.max(1, realConfig.numReplicas()))
                .mirror(convertSource(realConfig.name(), realConfig.mirror()))
                .sources(realConfig.sources().stream()
                        .map(source -> convertSource(realConfig.name(), source))
                        .filter(Objects::nonNull)
                        .toList())
                .placement(placement(stream));
        if (realConfig.sealed()) {
            noteOmitted(realConfig.name(), "sealed");
            builder.sealed(false);
        }
        builder.metadata(new TreeMap<>(realConfig.metadata()));
        builder.metadata().keySet().removeIf(key -> key.startsWith(SERVER_METADATA_PREFIX));
        return withoutServerDefaults(builder.build());
    }

    /** Unsets the fields that hold the server's default (NATS {@code checkStreamCfg}), to keep the scenario short. */
    private static StreamConfig withoutServerDefaults(StreamConfig config) {
        long defaultWindow = config.maxAgeNanos() > 0
                ? Math.min(config.maxAgeNanos(), DEFAULT_DUPLICATE_WINDOW_NANOS)
                : DEFAULT_DUPLICATE_WINDOW_NANOS;
        return config.toBuilder()
                .maxMsgs(Math.max(0, config.maxMsgs()))
                .maxBytes(Math.max(0, config.maxBytes()))
                .maxMsgsPerSubject(Math.max(0, config.maxMsgsPerSubject()))
                .maxMsgSize(Math.max(0, config.maxMsgSize()))
                .maxConsumers(Math.max(0, config.maxConsumers()))
                .duplicateWindowNanos(
                        config.duplicateWindowNanos() == defaultWindow ? 0 : config.duplicateWindowNanos())
                .compression(config.compression().equals("none") ? "" : config.compression())
                .persistMode(config.persistMode().equals("default") ? "" : config.persistMode())
                .build();
    }

    /**
     * Returns the placement constraints that the stream's current servers satisfy; tags may have changed after the
     * stream was placed.
     */
    private @Nullable Placement placement(CapturedCluster.Stream stream) {
        Placement requested = stream.config().placement();
        if (requested == null) {
            return null;
        }
        List<CapturedCluster.Server> hosts = captured.servers().stream()
                .filter(server -> stream.servers().isEmpty() || stream.servers().contains(server.name()))
                .toList();
        boolean clusterMatches =
                hosts.stream().anyMatch(server -> server.cluster().equals(requested.cluster()));
        List<String> tags = requested.tags().stream()
                .filter(tag -> hosts.stream().allMatch(server -> matchesTag(server, tag)))
                .toList();
        Placement kept = new Placement(clusterMatches ? requested.cluster() : "", tags, "");
        if (!kept.tags().equals(requested.tags()) || !kept.cluster().equals(requested.cluster())) {
            noteOmitted(stream.config().name(), "placement constraints that its servers do not satisfy");
        }
        return kept.isEmpty() ? null : kept;
    }

    private static boolean matchesTag(CapturedCluster.Server server, String tag) {
        boolean isNegated = tag.startsWith("!");
        String name = isNegated ? tag.substring(1) : tag;
        return server.tags().stream().anyMatch(name::equalsIgnoreCase) != isNegated;
    }

    /** Returns the mirror or source for the scenario, or null if its origin stream is external or was not captured. */
    private @Nullable StreamSource convertSource(String stream, @Nullable StreamSource source) {
        if (source == null) {
            return null;
        }
        if (source.external() != null || !capturedStreamNames.contains(source.name())) {
            notes.add(
                    SECTION,
                    "omitted mirrors and sources whose origin is external or was not captured",
                    stream + " from " + source.name());
            notes.addInline(stream, "without its mirror or source " + source.name());
            return null;
        }
        if (!source.startTime().equals(ApiTime.ZERO)) {
            noteOmitted(stream, "opt_start_time of " + source.name());
        }
        return new StreamSource(
                source.name(),
                source.startSeq(),
                ApiTime.ZERO,
                source.filterSubject(),
                source.subjectTransforms(),
                null);
    }

    private void noteOmitted(String owner, String setting) {
        notes.add(SECTION, OMITTED_NOTE, owner + " (" + setting + ")");
        notes.addInline(owner, "without " + setting);
    }

    // ---- consumers

    private List<ConsumerSpec> consumers(
            CapturedCluster.Stream stream, Optional<StreamSpec.Preload> messages, boolean hasExplicitPlacement) {
        List<ConsumerSpec> consumers = new ArrayList<>();
        for (CapturedCluster.Consumer consumer : stream.consumers()) {
            String name = stream.config().name() + " > " + consumer.config().name();
            if (!consumer.config().isDurable()) {
                notes.add(SECTION, "omitted ephemeral consumers", name);
                notes.addInline(
                        stream.config().name(), "without " + consumer.config().name());
                continue;
            }
            ConsumerConverter converter = new ConsumerConverter(consumer.config());
            if (!converter.omittedSettings().isEmpty()) {
                noteOmitted(name, String.join(", ", converter.omittedSettings()));
            }
            Optional<String> leader = consumer.leader()
                    .filter(server -> hasExplicitPlacement && stream.servers().contains(server))
                    .filter(server -> stream.servers().size() > 1);
            consumers.add(new ConsumerSpec(
                    SourceLocation.UNKNOWN,
                    converter.config().name(),
                    converter.config(),
                    leader,
                    messages.flatMap(preload -> scaledBacklog(stream, consumer, preload.count()))));
        }
        return consumers;
    }

    /**
     * Scales the consumer's real backlog to a stream of {@code count} messages. Empty means that all matching messages
     * are unprocessed.
     */
    private static Optional<Long> scaledBacklog(
            CapturedCluster.Stream stream, CapturedCluster.Consumer consumer, long count) {
        boolean matchesFilter =
                Subjects.matchesAny(consumer.config().filters(), PreloadPlanner.publishSubject(stream.config()));
        return stream.config().retention() == Retention.LIMITS && matchesFilter
                ? consumer.unprocessed()
                        .map(realBacklog -> (long) Math.ceil((double) realBacklog * count / stream.messages()))
                        .filter(remaining -> remaining < count)
                : Optional.empty();
    }
}
