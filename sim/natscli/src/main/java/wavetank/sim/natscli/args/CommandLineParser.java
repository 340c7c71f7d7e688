package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;
import wavetank.sim.gocompat.GoStrconv;

/**
 * Command line parser compatible with fisk, the real CLI's argument parser. It runs its checks in the same order as
 * fisk, so both report the same error when there are several. The order is: environment variables, {@code --version},
 * syntax, {@code --help}, values, then missing flags and arguments.
 *
 * @param <A> type of the action that runs a command
 */
public final class CommandLineParser<A> {
    private static final String HELP = "help";
    private static final String VERSION = "version";
    private static final String NO_SUBCOMMAND =
            "a subcommand from the list below is required, use --help for full help including flags and arguments";

    private final CliCommand<A> root;
    private final Function<String, String> environment;
    private final Predicate<String> fileExists;
    private final HelpRenderer<A> helpRenderer;

    /**
     * Creates a parser.
     *
     * @param root the root command, whose flags include {@code help} and {@code version}
     * @param environment returns an environment variable, or an empty string if it is unset
     * @param fileExists validates values of type {@link ValueType#FILE}
     * @param width width of help pages in columns
     */
    public CommandLineParser(
            CliCommand<A> root, Function<String, String> environment, Predicate<String> fileExists, int width) {
        this.root = root;
        this.environment = environment;
        this.fileExists = fileExists;
        helpRenderer = new HelpRenderer<>(root, width);
    }

    public ParseResult<A> parse(List<String> words) {
        ScannedCommandLine<A> line = new ScannedCommandLine<>(root, words);
        boolean helpRequested = line.hasFlag(HELP);
        Optional<String> environmentError = helpRequested ? Optional.empty() : findInvalidEnvironmentValue(line);
        if (environmentError.isPresent()) {
            return new ParseResult.Invalid<>(environmentError.get(), "");
        }
        if (line.hasFlag(VERSION)) {
            return new ParseResult.Version<>();
        }
        if (isHelpCommand(line)) {
            return helpForTopic(line);
        }
        if (line.error().isPresent()) {
            return usageError(line.error().get(), line);
        }
        if (helpRequested) {
            return new ParseResult.Help<>(helpRenderer.render(line, true), line.commandNames());
        }
        return validate(line);
    }

    private ParseResult<A> validate(ScannedCommandLine<A> line) {
        Optional<String> valueError = findInvalidValue(line);
        if (valueError.isPresent()) {
            return new ParseResult.Invalid<>(valueError.get(), "");
        }
        Optional<String> repeatedFlag = findRepeatedFlag(line);
        if (repeatedFlag.isPresent()) {
            return usageError("flag '" + repeatedFlag.get() + "' cannot be repeated", line);
        }
        if (line.path().isEmpty()) {
            return new ParseResult.Help<>(helpRenderer.render(line, false), line.commandNames());
        }
        if (!line.command().subcommands().isEmpty()) {
            return usageError(NO_SUBCOMMAND, line);
        }
        List<String> missingFlags = line.command().requiredFlags().stream()
                .filter(name -> !line.hasFlag(name))
                .map(name -> "--" + name)
                .toList();
        if (!missingFlags.isEmpty()) {
            String noun = missingFlags.size() == 1 ? "required flag " : "required flags ";
            return usageError(noun + String.join(", ", missingFlags) + " not provided", line);
        }
        Optional<PositionalArgument> missingArgument = findMissingArgument(line);
        if (missingArgument.isPresent()) {
            return usageError("required argument '" + missingArgument.get().name() + "' not provided", line);
        }
        A action = line.command().action();
        if (action == null) {
            throw new AssertionError("no action for command " + line.command().name());
        }
        return new ParseResult.Run<>(action, collectValues(line), line.commandNames());
    }

    private ParseResult<A> usageError(String message, ScannedCommandLine<A> line) {
        return new ParseResult.Invalid<>(message, helpRenderer.render(line, false));
    }

    /**
     * Returns the usage page that accompanies a usage error.
     *
     * @param path command names, outermost first
     */
    public String usage(List<String> path) {
        return helpRenderer.render(new ScannedCommandLine<>(root, path), false);
    }

    private boolean isHelpCommand(ScannedCommandLine<A> line) {
        return line.path().size() == 1 && line.command().name().equals(HELP);
    }

    /** Handles {@code help COMMAND...}. */
    private ParseResult<A> helpForTopic(ScannedCommandLine<A> line) {
        List<String> topic =
                line.arguments().stream().map(ScannedCommandLine.Match::value).toList();
        ScannedCommandLine<A> topicLine = new ScannedCommandLine<>(root, topic);
        if (topicLine.error().isPresent()) {
            return new ParseResult.Invalid<>(topicLine.error().get(), "");
        }
        return new ParseResult.Help<>(helpRenderer.render(topicLine, line.hasFlag(HELP)), topicLine.commandNames());
    }

    private Optional<String> findInvalidEnvironmentValue(ScannedCommandLine<A> line) {
        for (CliFlag flag : line.knownFlags()) {
            String value = flag.envVar().isEmpty() ? "" : environment.apply(flag.envVar());
            if (!line.hasFlag(flag.name()) && !value.isEmpty()) {
                Optional<String> error = validateValue(flag.type(), flag.choices(), value);
                if (error.isPresent()) {
                    return error;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> findInvalidValue(ScannedCommandLine<A> line) {
        for (ScannedCommandLine.Match<CliFlag> flag : line.flags()) {
            Optional<String> error =
                    validateValue(flag.spec().type(), flag.spec().choices(), flag.value());
            if (error.isPresent()) {
                return error;
            }
        }
        for (ScannedCommandLine.Match<PositionalArgument> argument : line.arguments()) {
            Optional<String> error = validateValue(argument.spec().type(), List.of(), argument.value());
            if (error.isPresent()) {
                return error;
            }
        }
        return Optional.empty();
    }

    private Optional<String> validateValue(ValueType type, List<String> choices, String value) {
        try {
            return Optional.ofNullable(findValueError(type, choices, value));
        } catch (GoStrconv.InvalidNumberException | FiskDurations.InvalidDurationException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private @Nullable String findValueError(ValueType type, List<String> choices, String value)
            throws GoStrconv.InvalidNumberException, FiskDurations.InvalidDurationException {
        switch (type) {
            case BOOL, NEGATABLE_BOOL, STRING -> {}
            case INT -> GoStrconv.parseIntViaFloat(value);
            case INT64 -> GoStrconv.parseInt64(value);
            case UINT32 -> GoStrconv.parseUint32(value);
            case UINT64 -> GoStrconv.parseUint64(value);
            case DURATION -> FiskDurations.parse(value);
            case CHOICE -> {
                if (!choices.contains(value)) {
                    return "enum value must be one of " + String.join(",", choices) + ", got '" + value + "'";
                }
            }
            case KEY_VALUE -> {
                if (!value.contains("=") && !value.contains(":")) {
                    return "expected KEY=VALUE got '" + value + "'";
                }
            }
            case PATTERN -> {
                try {
                    Pattern.compile(value);
                } catch (PatternSyntaxException e) {
                    return "error parsing regexp: " + e.getDescription() + ": `" + value + "`";
                }
            }
            case FILE -> {
                if (!fileExists.test(value)) {
                    return "path '" + value + "' does not exist";
                }
            }
        }
        return null;
    }

    private Optional<String> findRepeatedFlag(ScannedCommandLine<A> line) {
        List<String> seen = new ArrayList<>();
        for (ScannedCommandLine.Match<CliFlag> flag : line.flags()) {
            if (seen.contains(flag.spec().name()) && !flag.spec().repeatable()) {
                return Optional.of(flag.spec().name());
            }
            seen.add(flag.spec().name());
        }
        return Optional.empty();
    }

    private Optional<PositionalArgument> findMissingArgument(ScannedCommandLine<A> line) {
        return line.expectedArguments().stream()
                .filter(PositionalArgument::required)
                .filter(a -> line.arguments().stream().noneMatch(f -> f.spec().equals(a)))
                .findFirst();
    }

    private ParsedArgs collectValues(ScannedCommandLine<A> line) {
        Map<String, List<String>> flags = new LinkedHashMap<>();
        for (CliFlag flag : line.knownFlags()) {
            flags.put(flag.name(), defaults(flag));
        }
        List<String> explicitFlags = new ArrayList<>();
        for (ScannedCommandLine.Match<CliFlag> flag : line.flags()) {
            String name = flag.spec().name();
            List<String> values = explicitFlags.contains(name)
                    ? new ArrayList<>(flags.getOrDefault(name, List.of()))
                    : new ArrayList<>();
            values.add(flag.value());
            flags.put(name, values);
            explicitFlags.add(name);
        }
        Map<String, String> arguments = new LinkedHashMap<>();
        for (ScannedCommandLine.Match<PositionalArgument> argument : line.arguments()) {
            arguments.merge(argument.spec().name(), argument.value(), (a, b) -> a + " " + b);
        }
        return new ParsedArgs(flags, arguments, explicitFlags);
    }

    private List<String> defaults(CliFlag flag) {
        String value = flag.envVar().isEmpty() ? "" : environment.apply(flag.envVar());
        return value.isEmpty() ? flag.defaults() : List.of(value);
    }
}
