package wavetank.core.meta;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;

/** A value that has been checked and completed, or why it is refused. */
public sealed interface ApiResult<T> {
    record Ok<T>(T value) implements ApiResult<T> {}

    record Failed<T>(ApiError error) implements ApiResult<T> {}

    static <T> ApiResult<T> failed(ApiError error) {
        return new Failed<>(error);
    }

    /** What the first of these finds that finds something; null: none does. */
    @SafeVarargs
    static @Nullable ApiError firstError(Supplier<@Nullable ApiError>... checks) {
        for (Supplier<@Nullable ApiError> check : checks) {
            ApiError error = check.get();
            if (error != null) {
                return error;
            }
        }
        return null;
    }
}
