package wavetank.sim.model;

import java.util.List;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.text.Keyword;

/**
 * An action that a NATS client performs: it sends one request and waits for the result. It is never retried.
 *
 * <p>A {@code stream} component is a stream reference, as in {@link GroupRef.Stream}. Durations are in virtual µs.
 */
public sealed interface ClientAction extends Action.Operation {
    /** Time for which a client waits for a response by default, as in the NATS client libraries. */
    long DEFAULT_TIMEOUT_MICROS = 5 * Micros.SECOND;

    /** An action on an existing stream. */
    sealed interface OnStream extends ClientAction {
        String stream();

        @Override
        default String targetText() {
            return stream();
        }
    }

    /** An action on a consumer. */
    sealed interface OnConsumer extends OnStream {
        String consumer();

        default GroupRef.Consumer group() {
            return new GroupRef.Consumer(stream(), consumer());
        }

        @Override
        default String targetText() {
            return group().text();
        }
    }

    /** Creates a stream and waits until it has a leader. */
    record AddStream(String account, StreamConfig config) implements ClientAction {
        @Override
        public String kind() {
            return "add stream";
        }

        @Override
        public String targetText() {
            return config.name();
        }
    }

    /** Replaces the whole configuration of a stream. */
    record UpdateStream(String account, StreamConfig config) implements ClientAction {
        @Override
        public String kind() {
            return "update stream";
        }

        @Override
        public String targetText() {
            return config.name();
        }
    }

    record DeleteStream(String stream) implements OnStream {
        @Override
        public String kind() {
            return "delete stream";
        }
    }

    /** Removes the messages that match {@code filter} (all if it is empty), except for the last {@code keep}. */
    record PurgeStream(String stream, String filter, long keep) implements OnStream {
        @Override
        public String kind() {
            return "purge";
        }
    }

    record DeleteMessage(String stream, long sequence) implements OnStream {
        @Override
        public String kind() {
            return "delete message";
        }

        @Override
        public String targetText() {
            return sequence + " of " + stream;
        }
    }

    /** Changes the replica count of a stream. It does not wait for new replicas to catch up. */
    record ScaleStream(String stream, int replicas) implements OnStream {
        @Override
        public String kind() {
            return "scale";
        }

        @Override
        public String targetText() {
            return stream + " to R" + replicas;
        }
    }

    /**
     * Starts to move a stream off the server {@code from}, to a cluster or to servers with the given tags. It does not
     * wait for the move to complete.
     */
    record MoveStream(String stream, Optional<String> from, Optional<String> cluster, List<String> tags)
            implements OnStream {
        public MoveStream {
            tags = List.copyOf(tags);
        }

        @Override
        public String kind() {
            return "move";
        }

        @Override
        public String targetText() {
            return stream
                    + from.map(server -> " from " + server).orElse("")
                    + cluster.map(name -> " to cluster " + name).orElse("")
                    + (tags.isEmpty() ? "" : " to tags " + tags);
        }
    }

    /** Removes one server from the peers of a stream, as {@code nats stream cluster peer-remove} does. */
    record RemovePeer(String stream, ServerSelector server) implements OnStream {
        @Override
        public String kind() {
            return "remove peer";
        }

        @Override
        public String targetText() {
            return server.text() + " from " + stream;
        }
    }

    /** Removes one server from the meta group, as {@code nats server cluster peer-remove} does. */
    record RemoveServer(ServerSelector server) implements ClientAction {
        @Override
        public String kind() {
            return "remove server";
        }

        @Override
        public String targetText() {
            return server.text();
        }
    }

    /** Asks a leader to step down, optionally in favor of the server {@code to}, and waits for the next leader. */
    record TransferLeadership(GroupRef group, Optional<String> to) implements ClientAction {
        @Override
        public String kind() {
            return "transfer leadership";
        }

        @Override
        public String targetText() {
            return group.text() + to.map(server -> " to " + server).orElse("");
        }
    }

    /** Creates a named consumer and waits until it has a leader. */
    record AddConsumer(String stream, ConsumerConfig config) implements OnConsumer {
        @Override
        public String consumer() {
            return config.effectiveName();
        }

        @Override
        public String kind() {
            return "add consumer";
        }
    }

    /** Replaces the whole configuration of a consumer. */
    record UpdateConsumer(String stream, ConsumerConfig config) implements OnConsumer {
        @Override
        public String consumer() {
            return config.effectiveName();
        }

        @Override
        public String kind() {
            return "update consumer";
        }
    }

    record DeleteConsumer(String stream, String consumer) implements OnConsumer {
        @Override
        public String kind() {
            return "delete consumer";
        }
    }

    /**
     * Publishes one message and waits for its acknowledgment.
     *
     * @param via the server to connect to; if empty, the client chooses one
     */
    record Publish(
            String account, String subject, Headers headers, Payload payload, Optional<String> via, long timeoutMicros)
            implements ClientAction {
        @Override
        public String kind() {
            return "publish";
        }

        @Override
        public String targetText() {
            return subject;
        }
    }

    /**
     * Sends a request to any subject and waits for the first response. An API error counts as a failure.
     *
     * @param via the server to connect to; if empty, the client chooses one
     */
    record Request(
            String account, String subject, Headers headers, Payload payload, Optional<String> via, long timeoutMicros)
            implements ClientAction {
        @Override
        public String kind() {
            return "request";
        }

        @Override
        public String targetText() {
            return subject;
        }
    }

    /** Pulls up to {@code batch} messages. With a {@code waitMicros} of 0, it takes only those available at once. */
    record Fetch(String stream, String consumer, int batch, long waitMicros) implements OnConsumer {
        @Override
        public String kind() {
            return "fetch";
        }
    }

    /** The ways to acknowledge a message. */
    enum AckType implements Keyword {
        ACK("ack"),
        NAK("nak"),
        TERM("term"),
        IN_PROGRESS("in progress");

        private final String keyword;

        AckType(String keyword) {
            this.keyword = keyword;
        }

        @Override
        public String keyword() {
            return keyword;
        }
    }

    /**
     * Acknowledges a message that a {@link Fetch} received, and waits for the server's confirmation.
     *
     * @param sequence the stream sequence of the message
     * @param delivery which delivery of the message to acknowledge, from 1; 0 for the most recently fetched one
     * @param delayMicros for {@link AckType#NAK}, the delay before the redelivery; otherwise 0
     */
    record Ack(String stream, String consumer, long sequence, int delivery, AckType type, long delayMicros)
            implements OnConsumer {
        @Override
        public String kind() {
            return "ack";
        }

        @Override
        public String targetText() {
            return sequence + " of " + group().text();
        }

        @Override
        public String text() {
            return type.keyword() + " " + targetText();
        }
    }
}
