package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.stream.StreamConfig;

/**
 * Client-side validation of a stream configuration against the bounds of the NATS JSON schema
 * {@code stream_configuration}.
 */
final class StreamSchemaValidator {
    private static final int MAX_REPLICAS = 5;
    private static final int MAX_DESCRIPTION = 4096;

    private StreamSchemaValidator() {}

    /** Returns the violations, worded as by the real CLI's schema library; empty if the configuration is valid. */
    static List<String> validate(StreamConfig config) {
        List<String> errors = new ArrayList<>();
        if (config.description().length() > MAX_DESCRIPTION) {
            errors.add("/description: length must be <= 4096, but got "
                    + config.description().length());
        }
        checkMinimum("/max_age", config.maxAgeNanos(), 0, errors);
        checkMinimum("/max_bytes", config.maxBytes(), -1, errors);
        checkMinimum("/max_consumers", config.maxConsumers(), -1, errors);
        checkMinimum("/max_msg_size", config.maxMsgSize(), -1, errors);
        checkMinimum("/max_msgs", config.maxMsgs(), -1, errors);
        checkMinimum("/max_msgs_per_subject", config.maxMsgsPerSubject(), -1, errors);
        checkMinimum("/num_replicas", config.numReplicas(), 1, errors);
        if (config.numReplicas() > MAX_REPLICAS) {
            errors.add("/num_replicas: must be <= 5 but found " + config.numReplicas());
        }
        checkMinimum("/duplicate_window", config.duplicateWindowNanos(), 0, errors);
        checkMinimum("/subject_delete_marker_ttl", config.subjectDeleteMarkerTtlNanos(), 0, errors);
        return errors;
    }

    private static void checkMinimum(String pointer, long value, long min, List<String> errors) {
        if (value < min) {
            errors.add(pointer + ": must be >= " + min + " but found " + value);
        }
    }
}
