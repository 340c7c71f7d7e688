package wavetank.sim.natscli.client;

import java.time.ZoneId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import wavetank.sim.natscli.format.CliStyle;

/**
 * The environment in which a CLI command runs.
 *
 * @param style CLI version whose output is printed
 * @param zone local time zone
 * @param variables environment variables, such as {@code NATS_*}, {@code COLUMNS} and {@code NOVALIDATE}
 * @param dialer opens the connection when the command needs one
 * @param defaultUser credentials used if the command line has none
 * @param systemUser default credentials of the {@code nats server} commands
 * @param programs runs the {@code --translate} program and the editor
 * @param context name of the only configuration context, which is the scenario's name; empty for none
 * @param tieBreakOrder orders the candidates wherever the real CLI would pick one at random
 */
public record CliEnvironment(
        CliStyle style,
        ZoneId zone,
        SortedMap<String, String> variables,
        Dialer dialer,
        Credentials defaultUser,
        Credentials systemUser,
        CliFileSystem files,
        ProgramRunner programs,
        String context,
        UnaryOperator<List<String>> tieBreakOrder) {
    /** A user name and password. */
    public record Credentials(String user, String password) {}

    /** The application user that every simulated cluster has. */
    public static final Credentials APP = new Credentials("app", "app");

    /** The system account user that every simulated cluster has. */
    public static final Credentials ADMIN = new Credentials("admin", "s3cr3t!");

    public CliEnvironment {
        variables = new TreeMap<>(variables);
    }

    /** Creates an environment with the default users, the local file system and no external programs. */
    public static CliEnvironment of(CliStyle style, ZoneId zone, SortedMap<String, String> variables, Dialer dialer) {
        return new CliEnvironment(
                style,
                zone,
                variables,
                dialer,
                APP,
                ADMIN,
                CliFileSystem.local(),
                ProgramRunner.none(),
                "",
                names -> names);
    }

    /** Returns a copy with other default credentials. */
    public CliEnvironment withDefaultUser(String user, String password) {
        Credentials replacement = new Credentials(user, password);
        return new CliEnvironment(
                style, zone, variables, dialer, replacement, systemUser, files, programs, context, tieBreakOrder);
    }

    /** Returns a copy with a configuration context that {@code --context} can select. */
    public CliEnvironment withContext(String name) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, programs, name, tieBreakOrder);
    }

    /** Returns a copy with another file system. */
    public CliEnvironment withFiles(CliFileSystem replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, replacement, programs, context, tieBreakOrder);
    }

    /** Returns a copy with another program runner. */
    public CliEnvironment withPrograms(ProgramRunner replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, replacement, context, tieBreakOrder);
    }

    /** Returns a copy with another order for the choices that the real CLI makes at random. */
    public CliEnvironment withTieBreakOrder(UnaryOperator<List<String>> replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, programs, context, replacement);
    }

    /** Returns an environment variable, or an empty string if it is unset. */
    public String getenv(String name) {
        return variables.getOrDefault(name, "");
    }
}
