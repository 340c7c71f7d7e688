package wavetank.sim.serve;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code nats} tool itself, where it is installed: as {@code nats} on the path, or where {@code WAVETANK_NATS_TOOL} says. */
public record RealNatsCli(Path program, Path home) {
    /** What a command has printed, both streams. */
    public record Result(int exit, String text) {}

    /** Says so when there is none. {@code home}: where it may keep what it likes. */
    public static Optional<RealNatsCli> find(Path home, String testName) {
        Optional<RealNatsCli> found = find().map(program -> new RealNatsCli(program, home));
        if (found.isEmpty()) {
            System.out.println(
                    "SKIPPED " + testName + ": there is no nats tool (https://github.com/nats-io/natscli) to run");
        }
        return found;
    }

    private static Optional<Path> find() {
        String configured = System.getenv("WAVETANK_NATS_TOOL");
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

    /** A process that says everything to its stdout. {@code user}: {@code app}, {@code admin}, or another one, whose password is its name. */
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
