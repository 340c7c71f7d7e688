package wavetank.sim.natscli.stream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.subject.Subjects;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetFilter;
import wavetank.sim.natscli.common.ExpressionBindings;
import wavetank.sim.natscli.common.QueryFlags;

/** The stream filter of {@code stream find} and {@code stream cluster balance}. */
final class StreamQuery {
    private final JsmClient api;
    private final ParsedArgs args;
    private final AssetFilter<StreamInfo> filter;

    StreamQuery(CliSession session, JsmClient api) throws CommandException {
        this.api = api;
        this.args = session.args();
        this.filter = new AssetFilter<>(session);
        addPredicates();
    }

    /** Returns the matching streams, sorted by name. */
    List<StreamInfo> findMatching() throws CommandException {
        List<StreamInfo> streams = new ArrayList<>();
        for (StreamInfo stream : api.listStreams("").streams()) {
            if (filter.matches(stream) && matchesIdleFlag(stream)) {
                streams.add(stream);
            }
        }
        return filter.applyExpression(streams, ExpressionBindings::bind);
    }

    /** Adds a predicate for each flag, following the observed behavior of natscli v0.4.0. */
    private void addPredicates() throws CommandException {
        filter.add(s ->
                args.isTrue("all") || !AssetNames.isInternalStream(s.config().name()));
        if (!args.string("server-name").isEmpty()) {
            Pattern pattern = QueryFlags.parsePattern(args, "server-name");
            filter.addInvertible(s -> serversOf(s).stream().anyMatch(pattern.asPredicate()));
        }
        if (!args.string("cluster").isEmpty()) {
            Pattern pattern = QueryFlags.parsePattern(args, "cluster");
            filter.addInvertible(s ->
                    s.cluster() != null && pattern.matcher(s.cluster().name()).find());
        }
        if (args.isTrue("empty")) {
            filter.addInvertible(s -> s.state().messages() == 0);
        }
        filter.addCreatedFilter(StreamInfo::created);
        if (args.number("consumers") >= 0) {
            filter.add(
                    s -> QueryFlags.matchesMaximum(s.state().consumerCount(), args.number("consumers"), filter.invert));
        }
        if (!args.string("subject").isEmpty()) {
            filter.add(s -> s.config().subjects().stream().anyMatch(this::matchesSubjectFlag));
        }
        filter.addReplicasFilter(s -> s.config().numReplicas());
        if (args.isTrue("sourced")) {
            filter.addInvertible(s -> !s.config().sources().isEmpty());
        }
        if (args.isTrue("mirrored")) {
            filter.addInvertible(s -> s.config().mirror() != null);
        }
        filter.addLeaderFilter(StreamInfo::cluster);
    }

    private boolean matchesSubjectFlag(String subject) {
        return Subjects.covers(args.string("subject"), subject) != filter.invert;
    }

    private static List<String> serversOf(StreamInfo stream) {
        List<String> servers = new ArrayList<>();
        ClusterInfo cluster = stream.cluster();
        if (cluster != null) {
            servers.add(cluster.leader());
            cluster.replicas().stream().map(PeerInfo::name).forEach(servers::add);
        }
        return servers;
    }

    /** Applies {@code --idle}. A stream is idle if it has neither stored nor delivered a message in that period. */
    private boolean matchesIdleFlag(StreamInfo stream) throws CommandException {
        if (args.string("idle").isEmpty()) {
            return true;
        }
        Instant idleCutoff = filter.now.minusNanos(QueryFlags.parseDuration(args, "idle"));
        boolean idle = stream.state().lastTs().isBefore(idleCutoff);
        if (idle && stream.state().consumerCount() > 0) {
            for (ConsumerInfo consumer :
                    api.listConsumers(stream.config().name()).consumers()) {
                idle &= consumer.delivered().lastActive().isBefore(idleCutoff);
            }
        }
        return idle != filter.invert;
    }
}
