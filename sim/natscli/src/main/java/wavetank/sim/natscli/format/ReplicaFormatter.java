package wavetank.sim.natscli.format;

import wavetank.core.api.common.PeerInfo;

/**
 * Formatter of {@code Replica} rows, such as {@code n2-c1, outdated, OFFLINE, seen 13.23s ago, 2 operations behind}.
 */
public final class ReplicaFormatter {
    private ReplicaFormatter() {}

    /** Formats a stream replica. */
    public static String formatStreamReplica(PeerInfo replica, CliStyle style) {
        return replica.name()
                + stateSuffix(replica)
                + (replica.offline() ? ", OFFLINE" : "")
                + lastSeenSuffix(replica, style)
                + lagSuffix(replica);
    }

    /** Formats a consumer replica. The real CLI omits the offline flag and the lag here. */
    public static String formatConsumerReplica(PeerInfo replica, CliStyle style) {
        return replica.name() + stateSuffix(replica) + lastSeenSuffix(replica, style);
    }

    private static String stateSuffix(PeerInfo replica) {
        return replica.current() ? ", current" : ", outdated";
    }

    private static String lastSeenSuffix(PeerInfo replica, CliStyle style) {
        boolean neverSeen = replica.activeNanos() <= 0 || replica.activeNanos() == Humanize.NEVER;
        return neverSeen ? ", not seen" : ", seen " + Humanize.duration(style, replica.activeNanos()) + " ago";
    }

    private static String lagSuffix(PeerInfo replica) {
        if (replica.lag() == 0) {
            return "";
        }
        return replica.lag() == 1
                ? ", 1 operation behind"
                : ", " + Humanize.commas(replica.lag()) + " operations behind";
    }
}
