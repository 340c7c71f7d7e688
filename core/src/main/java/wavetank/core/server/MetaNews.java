package wavetank.core.server;

import static wavetank.core.kernel.Micros.MILLISECOND;

import wavetank.core.api.Surroundings;
import wavetank.core.meta.MetaEntry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;

/**
 * Waits until a server knows what the meta group has decided, in a profile whose groups change by their own logs alone; in others nobody waits.
 */
final class MetaNews {
    private static final long PERIOD = 100 * MILLISECOND;

    private final Surroundings env;
    private final MetaLayer meta;

    MetaNews(Surroundings env, MetaLayer meta) {
        this.env = env;
        this.meta = meta;
    }

    /** Who comes back alone with an asset may have been let go meanwhile: does that when it is known. */
    void whenKnown(Runnable deed) {
        if (isKnown()) {
            deed.run();
        } else {
            env.alarm().after(PERIOD, () -> whenKnown(deed));
        }
    }

    private boolean isKnown() {
        RaftMember member = meta.memberOrNull();
        if (member == null || !member.view().profile().changesPeersByLogAlone()) {
            return true;
        }
        RaftView view = member.view();
        return view.leader() != RaftView.NOBODY && view.lastTerm() == view.term() && view.applied() == view.lastIndex();
    }

    /** Whether the leader's log has news of a group that are not applied yet: what is decided now would not know of them. */
    boolean isUnderWay() {
        RaftMember member = meta.memberOrNull();
        if (member == null || !meta.isLeader() || !member.view().profile().changesPeersByLogAlone()) {
            return false;
        }
        RaftView view = member.view();
        for (long index = view.applied() + 1; index <= view.lastIndex(); index++) {
            if (hasNews(view.entriesAt(index))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasNews(EntryBatch entries) {
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof MetaEntry.LetGo) {
                return true;
            }
        }
        return false;
    }
}
