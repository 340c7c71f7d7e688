package wavetank.core.meta;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.Inbox;
import wavetank.core.raft.RaftView;

/**
 * What an entry of the meta log means in a profile whose groups change by their own logs alone: who is no longer among the peers of a group keeps its
 * replica until the group's leader says that the log has let it go ({@link MetaEntry.CompleteHandoff}); who is new joins a group that exists.
 */
public final class ReplicaHandoff {
    private ReplicaHandoff() {}

    /** That entry as it is to be applied to that state. */
    public static MetaEntry resolve(MetaState state, MetaEntry entry) {
        if (entry instanceof MetaEntry.AssignStream op) {
            return new MetaEntry.AssignStream(withHandoff(state, op.assignment()));
        } else if (entry instanceof MetaEntry.UpdateStream op) {
            return new MetaEntry.UpdateStream(withHandoff(state, op.assignment()));
        } else if (entry instanceof MetaEntry.AssignConsumer op) {
            ConsumerAssignment next = op.assignment();
            ConsumerAssignment before = state.consumer(next.account(), next.stream(), next.name());
            return before == null
                    ? entry
                    : new MetaEntry.AssignConsumer(next.withGroup(transition(before.group(), next.group())));
        }
        return entry instanceof MetaEntry.CompleteHandoff op ? complete(state, op) : entry;
    }

    private static StreamAssignment withHandoff(MetaState state, StreamAssignment next) {
        StreamAssignment before = state.stream(next.account(), next.name());
        return before == null ? next : next.withGroup(transition(before.group(), next.group()));
    }

    /**
     * The group keeps its name as long as there is one; where there is none, who has the asset begins it alone, and leaves it when others have everything, if it
     * is not among them.
     */
    static GroupAssignment transition(GroupAssignment before, GroupAssignment next) {
        if (!before.isReplicated()) {
            int owner = before.peers().get(0);
            if (next.peers().equals(before.peers())) {
                return next.withHandoff(List.of(), RaftView.NO_PEER);
            }
            String name = next.name().equals(before.name()) ? nextGroupName(before.name()) : next.name();
            List<Integer> leaving = next.isMember(owner) ? List.of() : List.of(owner);
            return next.withName(name).withScaleUp(true).withHandoff(leaving, owner);
        }
        List<Integer> leaving = new ArrayList<>(before.peers());
        leaving.addAll(before.leaving());
        leaving.removeAll(next.peers());
        return next.withName(before.name()).withScaleUp(true).withHandoff(leaving, before.bootstrapPeer());
    }

    /** Some server may still have the log of an earlier group of that name: {@code S-R1F-Mk2NmMLw}, {@code S-R1F-Mk2NmMLw.2}, … */
    private static String nextGroupName(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name + ".2" : name.substring(0, dot + 1) + (Integer.parseInt(name.substring(dot + 1)) + 1);
    }

    /** Nobody leaves any more; an order that has been overtaken by another assignment stays what it is. */
    private static MetaEntry complete(MetaState state, MetaEntry.CompleteHandoff op) {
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

    /** Peers that do not stay must still leave; when there are none, those go that have left. */
    private static GroupAssignment completeGroup(GroupAssignment group, GroupAssignment next) {
        return next.peers().equals(group.peers())
                ? group.withHandoff(List.of(), RaftView.NO_PEER)
                : transition(group, next.withPreferred(RaftView.NO_PEER));
    }

    private static boolean isUnchanged(GroupAssignment current, GroupAssignment expected) {
        return current.name().equals(expected.name())
                && current.peers().equals(expected.peers())
                && current.leaving().equals(expected.leaving());
    }
}
