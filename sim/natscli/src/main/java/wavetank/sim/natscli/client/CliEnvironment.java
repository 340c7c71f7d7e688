package wavetank.sim.natscli.client;

import java.time.ZoneId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import wavetank.sim.natscli.format.CliStyle;

/**
 * What surrounds a command.
 *
 * @param style generation of the tool whose texts are printed
 * @param zone local time zone
 * @param variables environment: {@code NATS_*}, {@code COLUMNS}, {@code NOVALIDATE} and the like
 * @param dialer makes the connection, when the command needs one
 * @param defaultUser who runs a command when nobody is named
 * @param systemUser who runs a command of {@code server …} when nobody is named
 * @param programs runs what {@code --translate} names
 * @param context the one configuration context there is, named after the scenario; empty: none
 * @param tieBreakOrder where the real tool goes by chance: puts names into the order in which they are taken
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
    /** A user and password. */
    public record Credentials(String user, String password) {}

    /** The users that every simulated cluster has. */
    public static final Credentials APP = new Credentials("app", "app");

    public static final Credentials ADMIN = new Credentials("admin", "s3cr3t!");

    public CliEnvironment {
        variables = new TreeMap<>(variables);
    }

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

    /** The same with another user for commands that name nobody. */
    public CliEnvironment withDefaultUser(String user, String password) {
        Credentials replacement = new Credentials(user, password);
        return new CliEnvironment(
                style, zone, variables, dialer, replacement, systemUser, files, programs, context, tieBreakOrder);
    }

    /** The same with a context of that name, which {@code --context} may choose. */
    public CliEnvironment withContext(String name) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, programs, name, tieBreakOrder);
    }

    /** The same with other files than those of this machine. */
    public CliEnvironment withFiles(CliFileSystem replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, replacement, programs, context, tieBreakOrder);
    }

    /** The same where messages may be run through programs. */
    public CliEnvironment withPrograms(ProgramRunner replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, replacement, context, tieBreakOrder);
    }

    /** The same with another order of what is left to chance. */
    public CliEnvironment withTieBreakOrder(UnaryOperator<List<String>> replacement) {
        return new CliEnvironment(
                style, zone, variables, dialer, defaultUser, systemUser, files, programs, context, replacement);
    }

    /** A variable's value, empty when unset. */
    public String getenv(String name) {
        return variables.getOrDefault(name, "");
    }
}
