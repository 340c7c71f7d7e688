package wavetank.sim.serve;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The real {@code nats} CLI, located through {@code WAVETANK_NATS_CLI} or the PATH. */
public record RealNatsCli(Path program, Path home) {
    /** A command's exit status and its combined stdout and stderr. */
    public record Result(int exit, String text) {}

    /**
     * Returns the CLI, or prints a notice and returns empty if it is not installed.
     *
     * @param home the home directory for the CLI
     */
    public static Optional<RealNatsCli> find(Path home, String testName) {
        Optional<RealNatsCli> found = find().map(program -> new RealNatsCli(program, home));
        if (found.isEmpty()) {
            System.out.println(
                    "SKIPPED " + testName + ": the nats CLI (https://github.com/nats-io/natscli) is not installed");
        }
        return found;
    }

    private static Optional<Path> find() {
        String configured = System.getenv("WAVETANK_NATS_CLI");
        if (configured != null) {
            return Optional.of(Path.of(configured));
        }
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        for (String directory : path.split(File.pathSeparator)) {
            Path candidate = Path.of(directory, "nats");
            if (Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a command with stderr redirected to stdout.
     *
     * @param user {@code admin}, or a user such as {@code app} whose password equals its name
     */
    public ProcessBuilder command(String url, String user, List<String> arguments) {
        String password = user.equals("admin") ? "s3cr3t!" : user;
        List<String> line =
                new ArrayList<>(List.of(program.toString(), "--server", url, "--user", user, "--password", password));
        line.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(line).redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("TZ", "UTC");
        builder.environment().keySet().removeIf(name -> name.startsWith("NATS_") || name.startsWith("XDG_"));
        return builder;
    }
}
