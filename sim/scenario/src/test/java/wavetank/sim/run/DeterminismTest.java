package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;

/** Checks that a seed produces a byte-identical run in any JVM, and that different seeds produce different runs. */
final class DeterminismTest {
    private static final String FILE = "administration.yaml";
    private static final long SEED = 7;

    private static final String BASELINE = runInThisJvm(FILE, SEED);

    private static String runInThisJvm(String file, long seed) {
        return RunFingerprint.of(RunResources.scenario(file), seed, CliStyle.MODERN)
                .text();
    }

    /** Returns the fingerprint of the run in a new JVM started with the given options. */
    private static String runInNewJvm(String file, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        command.add("-cp");
        command.add(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        command.addAll(List.of(FingerprintMain.class.getName(), file, Long.toString(SEED), CliStyle.MODERN.name()));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    @Test
    void sameSeedProducesSameRunInOneJvm() {
        assertThat(runInThisJvm(FILE, SEED)).isEqualTo(BASELINE);
    }

    @Test
    void differentSeedProducesDifferentRun() {
        assertThat(runInThisJvm(FILE, SEED + 1)).isNotEqualTo(BASELINE);
    }

    /** The command printed with a violation must reproduce it even if it was found while settling. */
    @Test
    void stopTimeDuringSettlingIsIgnored() {
        Scenario scenario = RunResources.scenario("jetstream/B48-idempotent-create.yaml");
        assertThat(result(scenario, OptionalLong.of(MINUTE * 5))).isEqualTo(result(scenario, OptionalLong.empty()));
        assertThat(result(scenario, OptionalLong.of(MILLISECOND)).virtualMicros())
                .isEqualTo(MILLISECOND);
    }

    private static RunResult result(Scenario scenario, OptionalLong until) {
        return new ScenarioRun(scenario, SEED, CliStyle.MODERN, new NoOpOutput()).run(until);
    }

    @Test
    void runIsIndependentOfLocaleCharsetTimeZoneAndHashCodes() throws IOException, InterruptedException {
        String otherJvmFingerprint = runInNewJvm(
                FILE,
                "-Duser.language=tr",
                "-Duser.country=TR",
                "-Dfile.encoding=ISO-8859-9",
                "-Duser.timezone=Asia/Kolkata",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2",
                "-XX:TieredStopAtLevel=1");
        assertThat(otherJvmFingerprint).isEqualTo(BASELINE);
    }

    @Tag("campaign")
    @ParameterizedTest
    @ValueSource(strings = {FILE, "administration-supercluster.yaml"})
    void anotherJvmProducesSameRun(String file) throws IOException, InterruptedException {
        String otherJvmFingerprint = runInNewJvm(
                file,
                "-da",
                "-Duser.language=ar",
                "-Duser.country=EG",
                "-XX:+UseParallelGC",
                "-XX:TieredStopAtLevel=1");
        assertThat(otherJvmFingerprint).isEqualTo(runInThisJvm(file, SEED));
    }
}
