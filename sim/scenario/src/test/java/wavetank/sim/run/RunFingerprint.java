package wavetank.sim.run;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.OptionalLong;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.TextOutput;

/** The complete output of a run and a digest of its trace. */
record RunFingerprint(String output, String traceDigest) {
    static RunFingerprint of(Scenario scenario, long seed, CliStyle style) {
        StringBuilder output = new StringBuilder();
        MessageDigest traceDigest = sha256();
        ScenarioRun run =
                new ScenarioRun(scenario, seed, style, new TextOutput(scenario, "test", style, false, output::append));
        run.trace(lines -> traceDigest.update(lines.getBytes(StandardCharsets.UTF_8)));
        run.run(OptionalLong.empty());
        return new RunFingerprint(output.toString(), HexFormat.of().formatHex(traceDigest.digest()));
    }

    /** Returns the trace digest followed by the output. */
    String text() {
        return "trace " + traceDigest + "\n" + output;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
