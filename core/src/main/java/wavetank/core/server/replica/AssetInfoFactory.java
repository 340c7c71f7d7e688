package wavetank.core.server.replica;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.core.api.stream.StreamAlternate;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.server.env.ClusterInfoFactory;
import wavetank.core.server.env.ServerRelease;

/** Builds the {@link StreamInfo} and {@link ConsumerInfo} objects for API responses. */
public final class AssetInfoFactory {
    private static final String VERSION_KEY = "_nats.ver";
    private static final String LEVEL_KEY = "_nats.level";

    private final ServerRelease release;
    private final ServerContext env;
    private final MetaState meta;
    private final ClusterInfoFactory clusterInfoFactory;

    public AssetInfoFactory(
            ServerRelease release, ServerContext env, MetaState meta, ClusterInfoFactory clusterInfoFactory) {
        this.release = release;
        this.env = env;
        this.meta = meta;
        this.clusterInfoFactory = clusterInfoFactory;
    }

    public ClusterInfoFactory clusterInfoFactory() {
        return clusterInfoFactory;
    }

    /**
     * Returns a Raft group's members in the form used in advisories, or an empty list for an unreplicated stream or
     * consumer.
     */
    List<PeerInfo> members(@Nullable RaftMember member) {
        return member == null ? List.of() : clusterInfoFactory.members(member.view());
    }

    /** Returns the info for a list response, which omits the server's version and API level metadata. */
    public StreamInfo forList(HostedStream hosted) {
        return stream(hosted, false, state(hosted, false, ""));
    }

    /** Returns the info for a create or update response, which counts only the consumers on this server. */
    StreamInfo forCreateOrUpdate(HostedStream hosted) {
        return stream(hosted, true, hosted.node.state(false, "").withConsumerCount(hosted.consumers.size()));
    }

    /** Returns the info for a restore response, which has no cluster block and counts the consumers in the backup. */
    StreamInfo forRestore(HostedStream hosted, int consumers) {
        return new StreamInfo(
                withServerMetadata(hosted.assignment.config()),
                hosted.created(),
                hosted.node.state(false, "").withConsumerCount(consumers),
                "",
                null,
                null,
                List.of(),
                List.of(),
                env.clock().at(env.now()));
    }

    /** Returns the stream state reported in a backup response. */
    public StreamState backupState(HostedStream hosted) {
        return state(hosted, false, "");
    }

    private StreamState state(HostedStream hosted, boolean withDeleted, String subjectsFilter) {
        StreamAssignment stream = hosted.assignment;
        return hosted.node
                .state(withDeleted, subjectsFilter)
                .withConsumerCount(
                        meta.consumers(stream.account(), stream.name()).size());
    }

    /** Returns the info with the server's metadata, and without details or alternates. */
    public StreamInfo stream(HostedStream hosted) {
        return stream(hosted, true, state(hosted, false, ""));
    }

    private StreamInfo stream(HostedStream hosted, boolean includeServerMetadata, StreamState state) {
        StreamAssignment assignment = hosted.assignment;
        return new StreamInfo(
                includeServerMetadata ? withServerMetadata(assignment.config()) : assignment.config(),
                hosted.created(),
                state,
                "",
                cluster(hosted),
                hosted.mirrorInfo(),
                hosted.sourceInfos(),
                List.of(),
                env.clock().at(env.now()));
    }

    /**
     * Returns the info for {@code STREAM.INFO}, the only response in which a standalone server names itself as leader.
     */
    public StreamInfo forInfoRequest(HostedStream hosted, ApiRequest.StreamDetails details, ClientInfo client) {
        StreamInfo info = stream(hosted, true, state(hosted, details.deletedDetails(), details.subjectsFilter()));
        ClusterInfo cluster = info.cluster();
        return info.withClusterAndAlternates(
                cluster == null ? clusterInfoFactory.withSelfAsLeader() : cluster,
                alternates(hosted.assignment, client));
    }

    /**
     * Returns the stream and its mirrors, those in the client's cluster first, or an empty list if it has no mirrors.
     */
    private List<StreamAlternate> alternates(StreamAssignment stream, ClientInfo client) {
        List<StreamAssignment> streamAndMirrors = meta.mirrorsOf(stream.account(), stream.name());
        if (streamAndMirrors.isEmpty()) {
            return List.of();
        }
        streamAndMirrors.add(stream);
        streamAndMirrors.sort(Comparator.comparing(StreamAssignment::name));
        List<StreamAlternate> local = new ArrayList<>();
        List<StreamAlternate> remote = new ArrayList<>();
        for (StreamAssignment candidate : streamAndMirrors) {
            String cluster = candidate.group().cluster();
            (cluster.equals(client.cluster()) ? local : remote).add(new StreamAlternate(candidate.name(), "", cluster));
        }
        local.addAll(remote);
        return List.copyOf(local);
    }

    public @Nullable ClusterInfo cluster(HostedStream hosted) {
        RaftMember member = hosted.node.memberOrNull();
        return member == null
                ? clusterInfoFactory.forUnreplicated()
                : clusterInfoFactory.forReplicated(member, hosted.assignment.group(), hosted.node::catchupLag);
    }

    public ConsumerInfo consumer(HostedConsumer hosted, boolean includeServerMetadata) {
        ConsumerConfig config = hosted.assignment.config();
        return hosted.node.info(cluster(hosted), includeServerMetadata ? withServerMetadata(config) : config);
    }

    /** Returns a new consumer's info as it was when its leader started, before any delivery. */
    ConsumerInfo initialConsumerInfo(HostedConsumer hosted) {
        return hosted.node.initialInfo(cluster(hosted), withServerMetadata(hosted.assignment.config()));
    }

    private @Nullable ClusterInfo cluster(HostedConsumer hosted) {
        RaftMember member = hosted.node.memberOrNull();
        return member == null
                ? clusterInfoFactory.forUnreplicated()
                : clusterInfoFactory.forReplicated(member, hosted.assignment.group(), peer -> 0);
    }

    /** Returns the info for a stream whose servers are all offline. */
    public StreamInfo offlineStreamInfo(StreamAssignment assignment) {
        return new StreamInfo(
                assignment.config(),
                assignment.created(),
                StreamState.EMPTY,
                "",
                clusterInfoFactory.forOffline(assignment.group()),
                null,
                List.of(),
                List.of(),
                env.clock().at(env.now()));
    }

    /**
     * Returns the info for a consumer whose servers are all offline. Its name field is empty, so it sorts first in
     * lists.
     */
    public ConsumerInfo offlineConsumerInfo(ConsumerAssignment assignment) {
        return emptyConsumerInfo(
                "", "", assignment, assignment.config(), clusterInfoFactory.forOffline(assignment.group()));
    }

    /** Returns the info for a consumer that no server could create. */
    public ConsumerInfo failedConsumerInfo(ConsumerAssignment assignment) {
        return emptyConsumerInfo(
                assignment.stream(), assignment.name(), assignment, withServerMetadata(assignment.config()), null);
    }

    private ConsumerInfo emptyConsumerInfo(
            String stream,
            String name,
            ConsumerAssignment assignment,
            ConsumerConfig config,
            @Nullable ClusterInfo cluster) {
        return new ConsumerInfo(
                stream,
                name,
                assignment.created(),
                config,
                SequenceInfo.NONE,
                SequenceInfo.NONE,
                0,
                0,
                0,
                0,
                cluster,
                false,
                false,
                0,
                ConsumerInfo.Pinned.NONE,
                env.clock().at(env.now()));
    }

    private StreamConfig withServerMetadata(StreamConfig config) {
        return config.toBuilder()
                .metadata(withServerMetadata(config.metadata()))
                .build();
    }

    private ConsumerConfig withServerMetadata(ConsumerConfig config) {
        return config.toBuilder()
                .metadata(withServerMetadata(config.metadata()))
                .build();
    }

    private SortedMap<String, String> withServerMetadata(SortedMap<String, String> metadata) {
        SortedMap<String, String> extended = new TreeMap<>(metadata);
        extended.put(VERSION_KEY, release.toString());
        extended.put(LEVEL_KEY, Integer.toString(release.apiLevel));
        return extended;
    }
}
