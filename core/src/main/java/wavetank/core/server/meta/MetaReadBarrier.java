package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.MILLISECOND;

import wavetank.core.api.ServerContext;
import wavetank.core.meta.MetaEntry;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.EntryBatch;

/**
 * Read barrier on the meta log for the {@code textbook} profile, which holds back decisions that stale assignments
 * would make unsafe.
 */
public final class MetaReadBarrier {
    private static final long PERIOD = 100 * MILLISECOND;

    private final ServerContext env;
    private final MetaController meta;

    MetaReadBarrier(ServerContext env, MetaController meta) {
        this.env = env;
        this.meta = meta;
    }

    /**
     * Runs an action once this server has applied the whole log of a current leader. A restarted server needs this
     * before it leads an unreplicated asset, which may have moved in the meantime.
     */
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

    /**
     * Returns whether this server is the meta leader and has an unapplied {@link MetaEntry.CompleteHandoff} entry. A decision
     * made now would not account for it.
     */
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
