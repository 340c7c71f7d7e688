package wavetank.sim.scenario;

import wavetank.sim.scenario.text.Keyword;

/** The words that faults are described with. */
public final class FaultOptions {
    private FaultOptions() {}

    /** Which messages a cut stops, seen from the first group or the target. */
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

    /** How a cut looks to a connection. */
    public enum PartitionMode implements Keyword {
        /** Nothing arrives, nothing closes. */
        BLACKHOLE("blackhole"),
        /** Connections close at once on both ends. */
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

    /** Divisions with a name. */
    public enum PartitionShape implements Keyword {
        /** One server, by chance, against the others. */
        ONE("one"),
        /** A random majority against the others. */
        MAJORITY("majority"),
        HALVES("halves"),
        /** Two halves that both reach one server between them. */
        BRIDGE("bridge"),
        /** Each server reaches another majority. */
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

    /** What a {@code drop} can name. */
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

    /** An instant between two storage effects of one step. */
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

    /** What a power failure does to writes that were not synced. */
    public enum UnsyncedWrites implements Keyword {
        LOSE("lose"),
        KEEP("keep"),
        /** Per file a random prefix stays, in order. */
        PREFIX("prefix"),
        /** As prefix, with the last write cut. */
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

    /** Files of a server. */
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

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /** Which part of a file is hit. */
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

    /** What a disk is asked to do. */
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
