package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.MILLISECOND;

import wavetank.core.api.ServerContext;
import wavetank.core.meta.MetaEntry;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;

/**
 * Waits until a server knows what the meta group has decided, in a profile whose groups change by their own logs alone; in others nobody waits.
 */
public final class MetaReadBarrier {
    private static final long PERIOD = 100 * MILLISECOND;

    private final ServerContext env;
    private final MetaController meta;

    MetaReadBarrier(ServerContext env, MetaController meta) {
        this.env = env;
        this.meta = meta;
    }

    /** Who comes back alone with an asset may have been let go meanwhile: does that when it is known. */
    public void whenCurrent(Runnable action) {
        if (isCurrent()) {
            action.run();
        } else {
            env.scheduler().schedule(PERIOD, () -> whenCurrent(action));
        }
    }

    private boolean isCurrent() {
        RaftMember member = meta.memberOrNull();
        if (member == null || !member.view().profile().changesPeersOnlyThroughLog()) {
            return true;
        }
        RaftView view = member.view();
        return view.leader() != RaftView.NO_PEER
                && view.lastTerm() == view.term()
                && view.applied() == view.lastIndex();
    }

    /** Whether the leader's log has news of a group that are not applied yet: what is decided now would not know of them. */
    public boolean hasUnappliedHandoff() {
        RaftMember member = meta.memberOrNull();
        if (member == null || !meta.isLeader() || !member.view().profile().changesPeersOnlyThroughLog()) {
            return false;
        }
        RaftView view = member.view();
        for (long index = view.applied() + 1; index <= view.lastIndex(); index++) {
            if (containsHandoff(view.entriesAt(index))) {
                return true;
            }
        }
        return false;
    }

    private static boolean containsHandoff(EntryBatch entries) {
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof MetaEntry.CompleteHandoff) {
                return true;
            }
        }
        return false;
    }
}
