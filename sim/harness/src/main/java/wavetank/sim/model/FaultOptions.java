package wavetank.sim.model;

import wavetank.sim.model.text.Keyword;

/** Enumerated option values of fault actions. */
public final class FaultOptions {
    private FaultOptions() {}

    /**
     * The direction of the blocked traffic, relative to the first server group of a partition or, for other faults, to
     * the fault's target.
     */
    public enum Direction implements Keyword {
        BOTH("both"),
        TO("to"),
        FROM("from");

        private final String keyword;

        Direction(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The effect of a partition on open connections. */
    public enum PartitionMode implements Keyword {
        /** Messages are dropped silently and connections stay open. */
        BLACKHOLE("blackhole"),
        /** Connections are closed immediately at both ends. */
        RESET("reset");

        private final String keyword;

        PartitionMode(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** Predefined partition layouts. */
    public enum PartitionShape implements Keyword {
        /** One random server is separated from the rest. */
        ONE("one"),
        /** A random majority is separated from the rest. */
        MAJORITY("majority"),
        HALVES("halves"),
        /** Two halves cannot reach each other, but both reach one bridge server. */
        BRIDGE("bridge"),
        /** Each server reaches a different majority. */
        MAJORITIES_RING("majorities-ring");

        private final String keyword;

        PartitionShape(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The message types that a {@code drop} action can match. */
    public enum MessageKind implements Keyword {
        VOTE_REQUEST("vote-request"),
        VOTE_RESPONSE("vote-response"),
        APPEND_ENTRIES("append-entries"),
        APPEND_RESPONSE("append-response"),
        HEARTBEAT("heartbeat"),
        PROPOSAL("proposal"),
        CATCHUP("catchup"),
        SNAPSHOT("snapshot"),
        META_REQUEST("meta-request"),
        API_REQUEST("api-request"),
        API_RESPONSE("api-response"),
        PUBLISH("publish"),
        PUBACK("puback"),
        PING("ping"),
        PONG("pong");

        private final String keyword;

        MessageKind(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** A point between two disk operations of one simulation step at which a server can crash. */
    public enum CrashPoint implements Keyword {
        BEFORE_WAL_APPEND("before wal append"),
        AFTER_WAL_APPEND("after wal append"),
        BEFORE_VOTE_WRITTEN("before vote written"),
        AFTER_VOTE_WRITTEN("after vote written"),
        BEFORE_SNAPSHOT_RENAME("before snapshot rename"),
        AFTER_SNAPSHOT_WRITTEN("after snapshot written"),
        BEFORE_COMMIT_APPLIED("before commit applied"),
        AFTER_COMMIT_APPLIED("after commit applied");

        private final String keyword;

        CrashPoint(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The effect of a power failure on writes that have not been synced. */
    public enum UnsyncedWrites implements Keyword {
        LOSE("lose"),
        KEEP("keep"),
        /** A random prefix of each file's unsynced writes survives. */
        PREFIX("prefix"),
        /** Like {@link #PREFIX}, but the last surviving write is partial. */
        TORN("torn");

        private final String keyword;

        UnsyncedWrites(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The kinds of file in a server's store. */
    public enum FileKind implements Keyword {
        MESSAGE_BLOCKS("message blocks"),
        RAFT_LOG("raft log"),
        RAFT_SNAPSHOT("raft snapshot"),
        META_SNAPSHOT("meta snapshot"),
        VOTE_FILE("vote file"),
        PEERS_FILE("peers file"),
        STREAM_META("stream meta"),
        CONSUMER_STATE("consumer state"),
        STREAM_INDEX("stream index");

        private final String keyword;

        FileKind(String keyword) {
            this.keyword = keyword;
        }

        /** Returns whether the file consists of appended records and is synced by a timer. */
        public boolean isAppendOnly() {
            return this == MESSAGE_BLOCKS || this == RAFT_LOG;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** The part of a file that is corrupted. */
    public enum FileRegion implements Keyword {
        RANDOM("random"),
        HEAD("head"),
        TAIL("tail"),
        RECORD("record");

        private final String keyword;

        FileRegion(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** A disk operation that can fail. */
    public enum DiskOperation implements Keyword {
        READ("read"),
        WRITE("write"),
        SYNC("sync");

        private final String keyword;

        DiskOperation(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }
}
