package wavetank.sim.natscli.consumer;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetFilter;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.ExpressionBindings;
import wavetank.sim.natscli.common.QueryFlags;

/** The consumer filter of {@code consumer find} and {@code consumer cluster balance}. */
final class ConsumerQuery {
    static final String PINNED_CLIENT_POLICY = "pinned_client";

    private final ParsedArgs args;
    private final AssetFilter<ConsumerInfo> filter;

    private ConsumerQuery(CliSession session) throws CommandException {
        this.args = session.args();
        this.filter = new AssetFilter<>(session);
    }

    /** Runs {@code consumer find}, which prints the names of the matching consumers. */
    static int find(CliSession session) throws CommandException {
        JsmClient api = session.jetStream();
        String stream = new AssetSelector(session, api, false)
                .selectStreamForConsumer(session.args().argument("stream"))
                .name();
        api.streamInfo(stream);
        findMatching(session, api, stream).forEach(consumer -> session.printLine(consumer.name()));
        return 0;
    }

    /** Returns the stream's consumers that match the flags, sorted by name. */
    static List<ConsumerInfo> findMatching(CliSession session, JsmClient api, String stream) throws CommandException {
        ConsumerQuery query = new ConsumerQuery(session);
        query.addPredicates();
        List<ConsumerInfo> found = api.listConsumers(stream).consumers().stream()
                .filter(query.filter::matches)
                .toList();
        return query.filter.applyExpression(found, ExpressionBindings::bind);
    }

    /**
     * Adds a predicate for each flag, following the observed behavior of natscli v0.4.0. As in that version,
     * {@code --idle} selects the consumers that are not idle.
     */
    private void addPredicates() throws CommandException {
        if (args.isTrue("pull")) {
            filter.addInvertible(c -> !isPush(c));
        }
        if (args.isTrue("push")) {
            filter.addInvertible(ConsumerQuery::isPush);
        }
        if (args.isTrue("bound")) {
            filter.addInvertible(c -> isPush(c) ? c.pushBound() : c.numWaiting() > 0);
        }
        filter.add(c -> QueryFlags.matchesFewerThan(c.numWaiting(), args.number("waiting"), filter.invert));
        filter.add(c -> QueryFlags.matchesFewerThan(c.numAckPending(), args.number("ack-pending"), filter.invert));
        filter.add(c -> QueryFlags.matchesFewerThan(c.numPending(), args.number("pending"), filter.invert));
        if (!args.string("idle").isEmpty()) {
            Instant idleCutoff = filter.now.minusNanos(QueryFlags.parseDuration(args, "idle"));
            filter.add(c -> !c.delivered().lastActive().equals(ApiTime.ZERO)
                    && c.delivered().lastActive().isAfter(idleCutoff) != filter.invert);
        }
        filter.addCreatedFilter(ConsumerInfo::created);
        filter.addReplicasFilter(c -> c.config().numReplicas());
        filter.addLeaderFilter(ConsumerInfo::cluster);
        if (args.isTrue("pinned")) {
            filter.add(
                    c -> c.config().priorityPolicy().equals(PINNED_CLIENT_POLICY) && isFullyPinned(c) != filter.invert);
        }
    }

    /**
     * Returns whether the consumer has exactly one priority group and that group has a pinned client. The server
     * reports only the first group, so a consumer with several never counts as fully pinned.
     */
    private static boolean isFullyPinned(ConsumerInfo consumer) {
        return !consumer.pinned().client().isEmpty()
                && consumer.config().priorityGroups().size() == 1;
    }

    private static boolean isPush(ConsumerInfo consumer) {
        return !consumer.config().deliverSubject().isEmpty();
    }
}
