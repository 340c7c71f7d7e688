package wavetank.sim.run;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import wavetank.sim.natscli.format.CliStyle;

/** A program for {@link DeterminismTest} that prints the fingerprint of a run. Arguments: file, seed, style. */
final class FingerprintMain {
    private FingerprintMain() {}

    public static void main(String[] args) {
        RunFingerprint run =
                RunFingerprint.of(RunResources.scenario(args[0]), Long.parseLong(args[1]), CliStyle.valueOf(args[2]));
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        out.print(run.text());
        out.flush();
    }
}
