package wavetank.sim.harness.fault;

import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.topology.ServerProfile;

/** Suggests the closest supported alternative, in scenario syntax, for an action that cannot be simulated. */
public final class UnsupportedHints {
    private UnsupportedHints() {}

    private static String formatHint(String alternative) {
        return alternative.isEmpty() ? "" : " (supported alternative: " + alternative + ")";
    }

    /** Returns the hint to append to the error message, or an empty string if there is no alternative. */
    public static String forAction(Action action) {
        return action instanceof Action.ServerAction serverAction
                ? formatHint(alternative(serverAction, serverAction.target().text()))
                : "";
    }

    private static String alternative(Action.ServerAction action, String target) {
        if (action instanceof Action.Upgrade) {
            return "upgrade: {target: " + target + ", to: " + ServerProfile.V2_14_5.keyword() + "}";
        }
        if (action instanceof Action.Clock) {
            return "clock: {target: " + target + ", skew: 1s}";
        }
        if (action instanceof Action.DiskFault diskFault) {
            return diskFault.kind() + ": {servers: " + target + ", file: "
                    + nearestSupportedFile(diskFault).keyword() + operationField(diskFault) + "}";
        }
        return "slow: {target: " + target + ", latency: 200ms}";
    }

    /** Returns a kind of file that supports the fault and whose corruption has a similar effect. */
    private static FileKind nearestSupportedFile(Action.DiskFault diskFault) {
        FileKind file = diskFault.file();
        boolean streamFile = file == FileKind.MESSAGE_BLOCKS
                || file == FileKind.STREAM_INDEX
                || file == FileKind.STREAM_META
                || file == FileKind.CONSUMER_STATE;
        boolean isSupportedOnMessageBlocks =
                !(diskFault instanceof Action.IoError error) || error.operation() == DiskOperation.SYNC;
        return streamFile && isSupportedOnMessageBlocks ? FileKind.MESSAGE_BLOCKS : FileKind.RAFT_LOG;
    }

    private static String operationField(Action.DiskFault diskFault) {
        return diskFault instanceof Action.IoError error
                ? ", op: " + error.operation().keyword()
                : "";
    }
}
