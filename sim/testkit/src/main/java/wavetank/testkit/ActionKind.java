package wavetank.testkit;

/**
 * The kinds of {@link ClusterAction}. Use them to choose what a generated schedule contains, or to collect statistics
 * about it.
 */
public enum ActionKind {
    /** Kills a process. See {@link ClusterAction#kill}. */
    KILL,
    /** Shuts a server down cleanly. See {@link ClusterAction#stop}. */
    STOP,
    /** Restarts a server. See {@link ClusterAction#restart}. */
    RESTART,
    /** Freezes a process. See {@link ClusterAction#pause}. */
    PAUSE,
    /** Shuts a server down through lame duck mode. See {@link ClusterAction#lameDuck}. */
    LAME_DUCK,
    /** Kills a process between two disk operations. See {@link ClusterAction#killAt}. */
    KILL_AT_CRASH_POINT,
    /** Slows the processing of requests. See {@link ClusterAction#overload}. */
    OVERLOAD,
    /** Stops applying meta group entries. See {@link ClusterAction#pauseApplies}. */
    PAUSE_APPLIES,
    /** Stops campaigning in the meta group. See {@link ClusterAction#observe}. */
    OBSERVE,
    /** Distorts a wall clock. See {@link ClusterAction#skewClock} and its variants. */
    CLOCK,
    /** Separates servers from each other. See {@link ClusterAction#partition}. */
    PARTITION,
    /** Separates servers from other servers and clients. See {@link ClusterAction#isolate}. */
    ISOLATE,
    /** Separates two clusters. See {@link ClusterAction#cutGateway}. */
    CUT_GATEWAY,
    /** Degrades links. See {@link ClusterAction#slowLinks} and its variants. */
    SLOW_LINKS,
    /** Holds traffic. See {@link ClusterAction#clog}. */
    CLOG,
    /** Holds and releases traffic in random order. See {@link ClusterAction#swizzle}. */
    SWIZZLE,
    /** Drops messages by type. See {@link ClusterAction#drop}. */
    DROP,
    /** Slows a disk. See {@link ClusterAction#slowDisk}. */
    SLOW_DISK,
    /** Fills a disk. See {@link ClusterAction#fillDisk}. */
    FILL_DISK,
    /** Cuts the power. See {@link ClusterAction#powerOff} and its variants. */
    POWER_OFF,
    /** Deletes a store. See {@link ClusterAction#wipe} and its variants. */
    WIPE,
    /** Corrupts files. See {@link ClusterAction#flipBits} and its variants. */
    FLIP_BITS,
    /** Shortens files. See {@link ClusterAction#truncate}. */
    TRUNCATE,
    /** Corrupts the last record of files. See {@link ClusterAction#tearTail}. */
    TEAR_TAIL,
    /** Reverts parts of files. See {@link ClusterAction#staleChunks}. */
    STALE_CHUNKS,
    /** Writes to the wrong offset. See {@link ClusterAction#misdirectWrites}. */
    MISDIRECT_WRITES,
    /** Ignores fsyncs. See {@link ClusterAction#loseFsync}. */
    LOSE_FSYNC,
    /** Fails disk operations. See {@link ClusterAction#ioError}. */
    IO_ERROR,
    /** Starts a server that is down. See {@link ClusterAction#start}. */
    START,
    /** Resumes a paused server. See {@link ClusterAction#resume}. */
    RESUME,
    /** Ends network faults. See {@link ClusterAction#heal}. */
    HEAL,
    /** Asks a leader to step down. See {@link ClusterAction#stepDown}. */
    STEP_DOWN,
    /** Changes the replica count of a stream. See {@link ClusterAction#scale}. */
    SCALE,
    /** Moves a stream. See {@link ClusterAction#move} and its variants. */
    MOVE,
    /** Replaces a replica of a stream. See {@link ClusterAction#removePeer}. */
    REMOVE_PEER,
    /** Removes a server from the meta group. See {@link ClusterAction#removeServer}. */
    REMOVE_SERVER,
    /** Adds a server. See {@link ClusterAction#addServer}. */
    ADD_SERVER,
    /** Changes the version of a server. See {@link ClusterAction#upgrade}. */
    UPGRADE,
    /** Publishes one message. See {@link ClusterAction#publish}. */
    PUBLISH;

    /** {@return whether a fault of this kind can be reverted, and therefore accepts {@link ClusterAction#lasting}} */
    public boolean isReversible() {
        return switch (this) {
            case KILL,
                    STOP,
                    PAUSE,
                    LAME_DUCK,
                    KILL_AT_CRASH_POINT,
                    OVERLOAD,
                    PAUSE_APPLIES,
                    OBSERVE,
                    CLOCK,
                    PARTITION,
                    ISOLATE,
                    CUT_GATEWAY,
                    SLOW_LINKS,
                    CLOG,
                    DROP,
                    SLOW_DISK,
                    FILL_DISK,
                    POWER_OFF,
                    IO_ERROR -> true;
            default -> false;
        };
    }

    /** {@return whether a fault of this kind can destroy data that a server has written to its disk} */
    public boolean destroysStorage() {
        return switch (this) {
            case POWER_OFF,
                    WIPE,
                    FLIP_BITS,
                    TRUNCATE,
                    TEAR_TAIL,
                    STALE_CHUNKS,
                    MISDIRECT_WRITES,
                    LOSE_FSYNC,
                    IO_ERROR -> true;
            default -> false;
        };
    }
}
