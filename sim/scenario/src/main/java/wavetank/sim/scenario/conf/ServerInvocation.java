package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.Field;

/**
 * The shell-style invocation of one server: a configuration file with optional environment variables and flags, such as
 * {@code n1.conf}, {@code SERVER_NAME=n1 nats.conf} or {@code nats.conf --name n1}. The flags are those of nats-server
 * and override the file.
 */
final class ServerInvocation {
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=.*", Pattern.DOTALL);

    /** The supported nats-server flags and the configuration key that each one sets. */
    private static final Map<String, String> FLAGS = flags();

    private final String file;
    private final SortedMap<String, String> variables = new TreeMap<>();
    private final Map<String, String> settings = new LinkedHashMap<>();

    private ServerInvocation(String text) {
        List<String> words = new ArrayList<>(ShellWords.split(text));
        while (!words.isEmpty() && ASSIGNMENT.matcher(words.get(0)).matches()) {
            String[] parts = words.remove(0).split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        if (words.isEmpty()) {
            throw new SyntaxException(
                    0,
                    "no file name in '" + text + "': expected a value such as n1.conf or 'SERVER_NAME=n1 nats.conf'");
        }
        file = words.remove(0);
        while (!words.isEmpty()) {
            String[] parts = words.remove(0).split("=", 2);
            String key = FLAGS.get(parts[0]);
            if (key == null) {
                throw new SyntaxException(
                        0, "unknown flag '" + parts[0] + "' in '" + text + "'" + formatHint(parts[0]));
            }
            if (parts.length == 1 && words.isEmpty()) {
                throw new SyntaxException(0, "'" + parts[0] + "' has no value in '" + text + "'");
            }
            settings.put(key, parts.length > 1 ? parts[1] : words.remove(0));
        }
    }

    private static Map<String, String> flags() {
        Map<String, String> flags = new LinkedHashMap<>();
        for (String name : List.of("--name", "-n", "--server_name")) {
            flags.put(name, "server_name");
        }
        for (String flag : List.of("--port", "-p")) {
            flags.put(flag, "port");
        }
        for (String flag : List.of("--http_port", "-m")) {
            flags.put(flag, "http_port");
        }
        return flags;
    }

    private static String formatHint(String unknownFlag) {
        String suggestion = SpellingSuggester.didYouMean(unknownFlag, FLAGS.keySet());
        return suggestion.isEmpty() ? " (known: " + String.join(", ", FLAGS.keySet()) + ")" : suggestion;
    }

    static ServerInvocation parse(String text) {
        return new ServerInvocation(text);
    }

    /**
     * Parses the file and applies the flags. A relative path is resolved against the directory of {@code base}, unless
     * {@code base} is empty.
     */
    Block read(String base, ConfEnvironment environment) {
        String path = base.isEmpty() || file.startsWith("/") ? file : ConfEnvironment.resolveSibling(base, file);
        Block topLevel = ConfParser.parseFile(path, withVariables(environment), null);
        ConfLocation location = new ConfLocation(path, SourceLocation.UNKNOWN);
        settings.forEach((key, value) -> {
            boolean isNumber = !key.equals("server_name") && value.matches("\\d{1,5}");
            ConfValue override = isNumber
                    ? new ConfValue.IntegerValue(location, Long.parseLong(value), value)
                    : new ConfValue.StringValue(location, value);
            topLevel.fields().put(key, new Field(key, location, override));
        });
        return topLevel;
    }

    private ConfEnvironment withVariables(ConfEnvironment environment) {
        return new ConfEnvironment() {
            @Override
            public String read(String path) throws IOException {
                return environment.read(path);
            }

            @Override
            public Optional<String> variable(String name) {
                return Optional.ofNullable(variables.get(name)).or(() -> environment.variable(name));
            }
        };
    }
}
