package wavetank.sim.harness.client;

import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** The result of an action. */
public sealed interface ActionOutcome {
    /** The outcome of an action that succeeds without a result, such as a fault. */
    ActionOutcome DONE = new Done();

    /** Describes the outcome in one line. */
    String text();

    /** The outcome of an action that did not succeed. */
    sealed interface Failure extends ActionOutcome {}

    record Done() implements ActionOutcome {
        @Override
        public String text() {
            return "ok";
        }
    }

    /** A response that is not an error. */
    record Responded(Payload body) implements ActionOutcome {
        @Override
        public String text() {
            return body.text();
        }
    }

    record Published(ApiResponse.PubAck ack) implements ActionOutcome {
        @Override
        public String text() {
            return "stored in " + ack.stream() + " at sequence " + ack.seq() + (ack.duplicate() ? " (duplicate)" : "");
        }
    }

    record Fetched(List<Delivery> messages) implements ActionOutcome {
        public Fetched {
            messages = List.copyOf(messages);
        }

        @Override
        public String text() {
            return messages.isEmpty()
                    ? "no messages"
                    : "received sequences "
                            + messages.stream().map(Delivery::streamSeq).toList();
        }
    }

    /** An API error, or a status message, for which the error code is 0. */
    record Rejected(ApiError error) implements Failure {
        @Override
        public String text() {
            return error.errCode() == 0 ? error.code() + " " + error.description() : error.toString();
        }
    }

    /** A wait that reached its time limit. The action may still take effect. */
    record TimedOut(String text) implements Failure {}

    record NoResponders(String subject) implements Failure {
        @Override
        public String text() {
            return "no responders on " + subject;
        }
    }

    /** A {@code nats} command that exited with a status other than 0. */
    record CommandFailed(String text) implements Failure {}
}
