package wavetank.sim.testdata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GoldenFilesTest {
    /** An alias would hide a file that was captured again under the same name. */
    @Test
    void everyAliasPointsToAStoredFileAndHidesNone() {
        assertThat(GoldenFiles.aliases()).isNotEmpty().allSatisfy((alias, target) -> {
            assertThat(GoldenFiles.class.getResource("/" + target)).as(target).isNotNull();
            assertThat(GoldenFiles.class.getResource("/" + alias)).as(alias).isNull();
        });
    }
}
