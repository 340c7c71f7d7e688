package wavetank.core.server.replica;

import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.ReassignmentPolicy;

/** The access that replicas have to the meta group: they read the applied assignments and forward proposals. */
public interface MetaProposer {
    /** Returns the assignments that this server has applied. */
    MetaState state();

    /** Returns whether the meta node is replaying its log or catching up, so that the assignments may be outdated. */
    boolean isRecovering();

    /** Forwards an entry to the meta leader. The entry may be lost, so the caller must be prepared to retry. */
    void forward(MetaEntry entry);

    /** Runs an action now, or as soon as {@link ReassignmentPolicy#canTrustAssignments} holds. */
    void whenCurrent(Runnable action);

    /** Steps down if this server is the meta leader. */
    void yieldLeadership();
}
