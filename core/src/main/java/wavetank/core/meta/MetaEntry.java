package wavetank.core.meta;

import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.raft.log.Operation;
import wavetank.core.raft.log.StateSnapshot;

/** An operation in the meta log. Its size estimates the JSON encoding that nats-server writes, in bytes. */
public sealed interface MetaEntry extends Operation {
    /** Approximate JSON size of a small stream assignment, excluding names and subjects. */
    int STREAM_BYTES = 640;

    /** Approximate JSON size of a small consumer assignment, excluding names. */
    int CONSUMER_BYTES = 480;

    String account();

    String stream();

    record AssignStream(StreamAssignment assignment) implements MetaEntry {
        @Override
        public String account() {
            return assignment.account();
        }

        @Override
        public String stream() {
            return assignment.name();
        }

        @Override
        public int size() {
            return streamSize(assignment);
        }
    }

    record UpdateStream(StreamAssignment assignment) implements MetaEntry {
        @Override
        public String account() {
            return assignment.account();
        }

        @Override
        public String stream() {
            return assignment.name();
        }

        @Override
        public int size() {
            return streamSize(assignment);
        }
    }

    record RemoveStream(ClientInfo client, String stream, Inbox reply) implements MetaEntry {
        @Override
        public String account() {
            return client.account();
        }

        @Override
        public int size() {
            return STREAM_BYTES / 2 + stream.length();
        }
    }

    record AssignConsumer(ConsumerAssignment assignment) implements MetaEntry {
        @Override
        public String account() {
            return assignment.account();
        }

        @Override
        public String stream() {
            return assignment.stream();
        }

        @Override
        public int size() {
            StateSnapshot state = assignment.state();
            return CONSUMER_BYTES
                    + (state == null ? 0 : state.size())
                    + assignment.name().length()
                    + assignment.stream().length()
                    + 11 * assignment.group().peers().size();
        }
    }

    /** Deletion of a consumer. It is ignored if the consumer's group is no longer {@code group}. */
    record RemoveConsumer(ClientInfo client, String stream, String consumer, String group, Inbox reply)
            implements MetaEntry {
        @Override
        public String account() {
            return client.account();
        }

        @Override
        public int size() {
            return CONSUMER_BYTES / 2 + stream.length() + consumer.length();
        }
    }

    /**
     * A group leader's request to advance a {@link ReplicaMigration} to its next step.
     *
     * @param consumer consumer name, or empty for the stream's own group
     * @param group the assignment that the leader acted on; the entry is ignored if that assignment is outdated
     * @param next equal to {@code group} if the Raft group has committed the removal of the leaving peers, or the
     *     target group if the new peers of a move have caught up
     */
    record AdvanceMigration(String account, String stream, String consumer, GroupAssignment group, GroupAssignment next)
            implements MetaEntry {
        @Override
        public int size() {
            return CONSUMER_BYTES / 2 + stream.length() + consumer.length();
        }
    }

    private static int streamSize(StreamAssignment assignment) {
        int subjectBytes = 0;
        for (String subject : assignment.config().subjects()) {
            subjectBytes += subject.length() + 3;
        }
        return STREAM_BYTES
                + assignment.name().length()
                + subjectBytes
                + 11 * assignment.group().peers().size();
    }
}
