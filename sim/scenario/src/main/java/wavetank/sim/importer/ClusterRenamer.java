package wavetank.sim.importer;

import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.importer.CapturedCluster.LinkLatency;
import wavetank.sim.model.topology.ServerConfig;

/** Applies a {@link NameMapper} to every name in a captured cluster. */
final class ClusterRenamer {
    private final NameMapper names;

    ClusterRenamer(NameMapper names) {
        this.names = names;
    }

    CapturedCluster rename(CapturedCluster captured) {
        captured.clusters().forEach(names::cluster);
        return new CapturedCluster(
                captured.time(),
                captured.servers().stream().map(this::server).toList(),
                captured.metaLeader().map(names::server),
                captured.accounts().stream()
                        .map(account -> new CapturedCluster.Account(names.account(account.name()), account.limits()))
                        .toList(),
                captured.streams().stream().map(this::stream).toList(),
                captured.latencies().stream().map(this::latency).toList());
    }

    private CapturedCluster.Server server(CapturedCluster.Server server) {
        return new CapturedCluster.Server(
                names.server(server.name()),
                names.cluster(server.cluster()),
                server.version(),
                renameAll(server.tags(), names::tag),
                server.maxMemory(),
                server.maxFile(),
                server.usage(),
                config(server.config()),
                server.origin(),
                server.isDown());
    }

    private ServerConfig config(ServerConfig config) {
        return new ServerConfig(
                config.sync(),
                config.pingIntervalMicros(),
                config.lameDuckDurationMicros(),
                config.lameDuckGracePeriodMicros(),
                config.maxHaAssets(),
                config.uniqueTag().map(names::tag),
                config.metaCompact(),
                config.metaCompactSize());
    }

    private LinkLatency latency(LinkLatency link) {
        UnaryOperator<String> name = link.betweenClusters() ? names::cluster : names::server;
        return new LinkLatency(name.apply(link.from()), name.apply(link.to()), link.betweenClusters(), link.micros());
    }

    // ---- streams

    private CapturedCluster.Stream stream(CapturedCluster.Stream stream) {
        return new CapturedCluster.Stream(
                names.account(stream.account()),
                config(stream.account(), stream.config()),
                stream.messages(),
                stream.bytes(),
                renameAll(stream.servers(), names::server),
                stream.leader().map(names::server),
                stream.consumers().stream().map(this::consumer).toList(),
                stream.publishRate());
    }

    private StreamConfig config(String account, StreamConfig config) {
        StreamConfigBuilder builder = config.toBuilder()
                .name(names.stream(account, config.name()))
                .subjects(renameAll(config.subjects(), names::subject))
                .placement(placement(config.placement()))
                .mirror(source(account, config.mirror()))
                .sources(config.sources().stream()
                        .map(source -> rename(account, source))
                        .toList())
                .subjectTransform(transform(config.subjectTransform()))
                .republish(republish(config.republish()));
        if (!names.keepsFreeText()) {
            builder.description("");
            builder.metadata(Collections.emptySortedMap());
        }
        return builder.build();
    }

    private @Nullable Placement placement(@Nullable Placement placement) {
        if (placement == null) {
            return null;
        }
        String cluster = placement.cluster().isEmpty() ? "" : names.cluster(placement.cluster());
        return new Placement(cluster, renameAll(placement.tags(), this::placementTag), "");
    }

    private String placementTag(String tag) {
        return tag.startsWith("!") ? "!" + names.tag(tag.substring(1)) : names.tag(tag);
    }

    private @Nullable StreamSource source(String account, @Nullable StreamSource source) {
        return source == null ? null : rename(account, source);
    }

    private StreamSource rename(String account, StreamSource source) {
        // // An external source does not belong to this account. Its name is mapped like a consumer name, because that
        // mapping does not depend on the account.
        boolean isExternal = source.external() != null;
        return new StreamSource(
                isExternal ? names.consumer(source.name()) : names.stream(account, source.name()),
                source.startSeq(),
                source.startTime(),
                subject(source.filterSubject()),
                source.subjectTransforms().stream().map(this::rename).toList(),
                source.external(),
                source.consumer());
    }

    private @Nullable SubjectTransform transform(@Nullable SubjectTransform transform) {
        return transform == null ? null : rename(transform);
    }

    private SubjectTransform rename(SubjectTransform transform) {
        return new SubjectTransform(subject(transform.src()), subject(transform.dest()));
    }

    private @Nullable Republish republish(@Nullable Republish republish) {
        return republish == null
                ? null
                : new Republish(subject(republish.src()), subject(republish.dest()), republish.headersOnly());
    }

    private CapturedCluster.Consumer consumer(CapturedCluster.Consumer consumer) {
        ConsumerConfig config = consumer.config();
        ConsumerConfigBuilder builder = config.toBuilder().name(names.consumer(config.name()));
        builder.durableName(config.isDurable() ? builder.name() : "");
        builder.filterSubject(subject(config.filterSubject()));
        builder.filterSubjects(renameAll(config.filterSubjects(), names::subject));
        return new CapturedCluster.Consumer(
                builder.build(), consumer.leader().map(names::server), consumer.active(), consumer.unprocessed());
    }

    private String subject(String subject) {
        return subject.isEmpty() ? "" : names.subject(subject);
    }

    private static List<String> renameAll(List<String> names, UnaryOperator<String> rename) {
        return names.stream().map(rename).toList();
    }
}
