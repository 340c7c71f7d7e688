package wavetank.sim.run.fault;

import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.FaultOptions.DiskOperation;
import wavetank.sim.scenario.FaultOptions.FileKind;
import wavetank.sim.scenario.topology.ServerProfile;

/** What comes nearest to something that cannot be simulated, as it would stand in a file: the end of the message that refuses it. */
public final class UnsupportedHints {
    private UnsupportedHints() {}

    private static String formatHint(String alternative) {
        return alternative.isEmpty() ? "" : " (instead: " + alternative + ")";
    }

    /** Of an action of the timeline; nothing where nothing is near. */
    public static String forAction(Action action) {
        return action instanceof Action.ServerAction on
                ? formatHint(alternative(on, on.target().text()))
                : "";
    }

    private static String alternative(Action.ServerAction action, String target) {
        if (action instanceof Action.Upgrade) {
            return "upgrade: {target: " + target + ", to: " + ServerProfile.V2_14_5.keyword() + "}";
        }
        if (action instanceof Action.Clock) {
            return "clock: {target: " + target + ", skew: 1s}";
        }
        if (action instanceof Action.DiskFault damage) {
            return damage.kind() + ": {servers: " + target + ", file: "
                    + nearestSupportedFile(damage).keyword() + operationField(damage) + "}";
        }
        return "slow: {target: " + target + ", latency: 200ms}";
    }

    /** A file that can be damaged in that way, and whose damage is felt in the same place. */
    private static FileKind nearestSupportedFile(Action.DiskFault damage) {
        FileKind file = damage.file();
        boolean streamFile = file == FileKind.MESSAGE_BLOCKS
                || file == FileKind.STREAM_INDEX
                || file == FileKind.STREAM_META
                || file == FileKind.CONSUMER_STATE;
        boolean synced = !(damage instanceof Action.IoError error) || error.operation() == DiskOperation.SYNC;
        return streamFile && synced ? FileKind.MESSAGE_BLOCKS : FileKind.RAFT_LOG;
    }

    private static String operationField(Action.DiskFault damage) {
        return damage instanceof Action.IoError error
                ? ", op: " + error.operation().keyword()
                : "";
    }
}
