package wavetank.core.server.replica;

import wavetank.core.api.common.ApiError;
import wavetank.core.meta.StreamAssignment;

/** Listener for stream assignments that this server cannot fulfil. */
public interface AssignmentFailureListener {
    /** Called when the stream could not be created or restored on this server. */
    void onStreamFailed(StreamAssignment assignment, ApiError error);
}
