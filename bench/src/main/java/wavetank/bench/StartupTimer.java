package wavetank.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures the median wall time from starting a command until it prints its first "JetStream Summary" report, and until
 * it exits.
 * <pre>
 * java -cp bench/target/benchmarks.jar wavetank.bench.StartupTimer RUNS COMMAND...
 * </pre>
 */
public final class StartupTimer {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final String REPORT_TITLE = "JetStream Summary";

    /**
     * Times in ms since the process started.
     *
     * @param millisToReport until the first report appeared, or until the output ended if there was none
     * @param millisToExit until the process exited
     */
    record Times(double millisToReport, double millisToExit) {}

    private StartupTimer() {}

    /** Takes the number of runs followed by the command. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> command = List.of(args).subList(1, args.length);
        Times times = measure(Integer.parseInt(args[0]), command);
        System.out.println(String.format(
                Locale.ROOT,
                "%s: report after %.0f ms, exit after %.0f ms",
                String.join(" ", command),
                times.millisToReport(),
                times.millisToExit()));
    }

    /** Returns the median times. An initial run, which may trigger a build, is not counted. */
    static Times measure(int runs, List<String> command) throws IOException, InterruptedException {
        runOnce(command);
        double[] millisToReport = new double[runs];
        double[] millisToExit = new double[runs];
        for (int i = 0; i < runs; i++) {
            Times times = runOnce(command);
            millisToReport[i] = times.millisToReport();
            millisToExit[i] = times.millisToExit();
        }
        return new Times(median(millisToReport), median(millisToExit));
    }

    private static Times runOnce(List<String> command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.getOutputStream().close();
        double millisToReport = millisUntilReport(process.getInputStream(), start);
        int status = process.waitFor();
        if (status != 0) {
            throw new IllegalStateException(String.join(" ", command) + " exited with status " + status);
        }
        return new Times(millisToReport, millisSince(start));
    }

    /** Reads the output to its end and returns the ms until the report appeared. */
    private static double millisUntilReport(InputStream out, long start) throws IOException {
        StringBuilder text = new StringBuilder();
        byte[] buffer = new byte[8_192];
        double reportMillis = 0;
        for (int read = out.read(buffer); read >= 0; read = out.read(buffer)) {
            text.append(new String(buffer, 0, read, StandardCharsets.ISO_8859_1));
            if (reportMillis == 0 && text.indexOf(REPORT_TITLE) >= 0) {
                reportMillis = millisSince(start);
            }
        }
        return reportMillis == 0 ? millisSince(start) : reportMillis;
    }

    private static double millisSince(long start) {
        return (System.nanoTime() - start) / NANOS_PER_MILLI;
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[sorted.length / 2];
    }
}
