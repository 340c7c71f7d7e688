package wavetank.core.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;

/** Tests the eviction of message ids from a two-minute duplicate window. */
final class DuplicateWindowTest {
    private final DuplicateWindow duplicates = new DuplicateWindow();

    @BeforeEach
    void configureTwoMinuteWindow() {
        StreamConfigBuilder config = StreamConfig.builder().duplicateWindowNanos(120_000_000_000L);
        duplicates.update(config.build());
    }

    @Test
    void evictsIdAfterWindow() {
        duplicates.record("a", 1, 0);
        assertThat(duplicates.findSequence("a", 120 * SECOND)).isEqualTo(1);
        assertThat(duplicates.findSequence("a", 121 * SECOND)).isZero();
    }

    /** Followers perform no lookups, so an id can be recorded again before older ids have been evicted. */
    @Test
    void repeatedIdDoesNotBlockEvictionOfOlderIds() {
        duplicates.record("a", 1, 0);
        duplicates.record("b", 2, SECOND);
        duplicates.record("a", 3, 130 * SECOND);
        assertThat(duplicates.findSequence("b", 131 * SECOND)).isZero();
        assertThat(duplicates.findSequence("a", 131 * SECOND)).isEqualTo(3);
    }
}
