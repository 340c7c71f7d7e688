package wavetank.sim.testdata;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GoldenFilesTest {
    /** If a file is added under the name of an existing alias, the alias hides it; this test detects that. */
    @Test
    void everyAliasPointsToAStoredFileAndHidesNone() {
        assertThat(GoldenFiles.aliases()).isNotEmpty().allSatisfy((alias, target) -> {
            assertThat(GoldenFiles.class.getResource("/" + target)).as(target).isNotNull();
            assertThat(GoldenFiles.class.getResource("/" + alias)).as(alias).isNull();
        });
    }
}
