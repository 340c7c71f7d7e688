package wavetank.core.stream;

import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;

/** The leader's decision about a published message. */
sealed interface ValidationResult {
    ValidationResult ACCEPTED = new Accepted();

    /** The message is valid and is to be proposed. */
    record Accepted() implements ValidationResult {}

    /** The message is not proposed, and the publisher receives an immediate response. */
    sealed interface Declined extends ValidationResult {
        ApiResponse toResponse(String stream);
    }

    /** A message with the same id is already stored at {@code seq}. */
    record Duplicate(long seq) implements Declined {
        @Override
        public ApiResponse toResponse(String stream) {
            return new ApiResponse.PubAck(stream, "", seq, true);
        }
    }

    /** The message failed a check. */
    record Rejected(ApiError error) implements Declined {
        @Override
        public ApiResponse toResponse(String stream) {
            return new ApiResponse.PubFailed(stream, error);
        }
    }
}
