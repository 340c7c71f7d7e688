package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.raft.RaftView;

/**
 * Moves replicas between servers without data loss, for the {@code textbook} profile (standard Raft instead of NATS
 * behavior). A Raft group changes its membership only by committing entries in its own log.
 *
 * <p>A peer that is dropped from an assignment keeps its replica until the group leader reports, with
 * {@link MetaEntry.AdvanceMigration}, that the group has committed the peer's removal. A new peer always joins an
 * existing group.
 */
final class ReplicaMigration {
    private ReplicaMigration() {}

    /**
     * Converts a committed entry into the entry that is actually applied, by adding the migration state (leaving peers
     * and bootstrap peer) that follows from the current assignment.
     */
    static MetaEntry resolve(MetaState state, MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignStream op) {
            return new MetaEntry.AssignStream(withMigration(state, op.assignment()));
        } else if (entry instanceof MetaEntry.UpdateStream op) {
            return new MetaEntry.UpdateStream(withMigration(state, op.assignment()));
        } else if (entry instanceof MetaEntry.AssignConsumer op) {
            ConsumerAssignment next = op.assignment();
            ConsumerAssignment before = state.consumer(next.account(), next.stream(), next.name());
            return before == null
                    ? entry
                    : new MetaEntry.AssignConsumer(next.withGroup(transition(before.group(), next.group())));
        }
        return entry instanceof MetaEntry.AdvanceMigration op ? complete(state, op) : entry;
    }

    private static StreamAssignment withMigration(MetaState state, StreamAssignment next) {
        StreamAssignment before = state.stream(next.account(), next.name());
        return before == null ? next : next.withGroup(transition(before.group(), next.group()));
    }

    /**
     * Returns the group to assign when {@code before} changes to {@code next}. An existing Raft group keeps its name. A
     * sole replica bootstraps a new group on its own, and is marked as leaving if it is not one of the new peers.
     */
    static GroupAssignment transition(GroupAssignment before, GroupAssignment next) {
        if (!before.isReplicated()) {
            int soleReplica = before.peers().get(0);
            if (next.peers().equals(before.peers())) {
                return next.withMigration(List.of(), RaftView.NO_PEER);
            }
            String name = next.name().equals(before.name()) ? nextGroupName(before.name()) : next.name();
            List<Integer> leaving = next.isMember(soleReplica) ? List.of() : List.of(soleReplica);
            return next.withName(name).withScaleUp(true).withMigration(leaving, soleReplica);
        }
        List<Integer> leaving = new ArrayList<>(before.peers());
        leaving.addAll(before.leaving());
        leaving.removeAll(next.peers());
        return next.withName(before.name()).withScaleUp(true).withMigration(leaving, before.bootstrapPeer());
    }

    /**
     * Returns a name for which no server can have an old log: {@code S-R1F-Mk2NmMLw} becomes {@code S-R1F-Mk2NmMLw.2},
     * and so on.
     */
    private static String nextGroupName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name + ".2" : name.substring(0, dot + 1) + (Integer.parseInt(name.substring(dot + 1)) + 1);
    }

    /**
     * Converts a {@code AdvanceMigration} entry into an assignment update. An outdated entry is returned unchanged and
     * has no effect.
     */
    private static MetaEntry complete(MetaState state, MetaEntry.AdvanceMigration op) {
        StreamAssignment stream = state.stream(op.account(), op.stream());
        ConsumerAssignment consumer = state.consumer(op.account(), op.stream(), op.consumer());
        if (op.consumer().isEmpty() && stream != null && isUnchanged(stream.group(), op.group())) {
            return new MetaEntry.UpdateStream(stream.withGroup(completeGroup(stream.group(), op.next()))
                    .withRequest(stream.client(), Inbox.NONE));
        } else if (consumer != null && isUnchanged(consumer.group(), op.group())) {
            return new MetaEntry.AssignConsumer(consumer.withGroup(completeGroup(consumer.group(), op.next()))
                    .withRequest(consumer.client(), Inbox.NONE));
        }
        return op;
    }

    /** Marks the dropped peers as leaving or, if the peers are unchanged, ends the migration. */
    private static GroupAssignment completeGroup(GroupAssignment group, GroupAssignment next) {
        return next.peers().equals(group.peers())
                ? group.withMigration(List.of(), RaftView.NO_PEER)
                : transition(group, next.withPreferred(RaftView.NO_PEER));
    }

    private static boolean isUnchanged(GroupAssignment current, GroupAssignment expected) {
        return current.name().equals(expected.name())
                && current.peers().equals(expected.peers())
                && current.leaving().equals(expected.leaving());
    }
}
