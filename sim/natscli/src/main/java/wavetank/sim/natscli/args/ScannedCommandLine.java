package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ArgTokenizer.ArgToken;

/**
 * The result of one pass over a command line: the command path, the matched flags and arguments, and the first syntax
 * error. It corresponds to {@code parse} in fisk, the real CLI's argument parser.
 */
final class ScannedCommandLine<A> {
    /** A flag or argument definition and the value given for it. */
    record Match<T>(T spec, String value) {}

    private final CliCommand<A> root;
    private final List<CliCommand<A>> path = new ArrayList<>();
    private final List<CliFlag> knownFlags = new ArrayList<>();
    private final List<PositionalArgument> expectedArguments = new ArrayList<>();
    private final List<Match<CliFlag>> flags = new ArrayList<>();
    private final List<Match<PositionalArgument>> arguments = new ArrayList<>();
    private final ArgTokenizer tokens;
    private int nextArgument;
    private @Nullable String error;

    ScannedCommandLine(CliCommand<A> root, List<String> words) {
        this.root = root;
        knownFlags.addAll(root.flags());
        tokens = new ArgTokenizer(words, this::takesValue);
        scan();
    }

    /** Returns the innermost command, or the root if none was named. */
    CliCommand<A> command() {
        return path.isEmpty() ? root : path.get(path.size() - 1);
    }

    /** Returns the named commands, outermost first, without the root. */
    List<CliCommand<A>> path() {
        return path;
    }

    List<String> commandNames() {
        return path.stream().map(CliCommand::name).toList();
    }

    /** Returns the flags of the root and of each command on the path, in that order. */
    List<CliFlag> knownFlags() {
        return knownFlags;
    }

    List<PositionalArgument> expectedArguments() {
        return expectedArguments;
    }

    List<Match<CliFlag>> flags() {
        return flags;
    }

    List<Match<PositionalArgument>> arguments() {
        return arguments;
    }

    Optional<String> error() {
        return Optional.ofNullable(error);
    }

    boolean hasFlag(String flag) {
        return flags.stream().anyMatch(f -> f.spec().name().equals(flag));
    }

    private void scan() {
        while (error == null && !tokens.atEnd()) {
            boolean consumed = tokens.peek().type() == ArgTokenizer.Type.WORD ? consumeWord() : consumeFlag();
            if (!consumed) {
                break;
            }
        }
        if (error == null && !tokens.atEnd()) {
            error = "unexpected argument " + tokens.peek();
        }
    }

    private boolean consumeWord() {
        CliCommand<A> current = command();
        if (!current.subcommands().isEmpty()) {
            return consumeCommand(current);
        }
        if (nextArgument >= expectedArguments.size()) {
            return false;
        }
        PositionalArgument argument = expectedArguments.get(nextArgument);
        if (!argument.variadic()) {
            nextArgument++;
        }
        arguments.add(new Match<>(argument, tokens.next().value()));
        return true;
    }

    private boolean consumeCommand(CliCommand<A> current) {
        ArgToken token = tokens.peek();
        CliCommand<A> child = current.findSubcommand(token.value());
        if (child == null) {
            error = "expected command but got " + GoText.quote(token.toString())
                    + ", use --help for full help including flags and arguments";
            return false;
        }
        tokens.next();
        path.add(child);
        knownFlags.addAll(child.flags());
        expectedArguments.addAll(child.arguments());
        return true;
    }

    private boolean consumeFlag() {
        ArgToken token = tokens.next();
        boolean negated = false;
        CliFlag flag = token.type() == ArgTokenizer.Type.LONG
                ? findByName(token.value())
                : findByShortName(token.value().codePointAt(0));
        if (flag == null
                && token.type() == ArgTokenizer.Type.LONG
                && token.value().startsWith("no-")) {
            CliFlag positive = findByName(token.value().substring("no-".length()));
            if (positive != null && positive.type() == ValueType.NEGATABLE_BOOL) {
                flag = positive;
                negated = true;
            }
        }
        if (flag == null && command().ignoresUnknownFlags()) {
            return true;
        }
        if (flag == null) {
            error = (token.type() == ArgTokenizer.Type.LONG ? "unknown long flag '" : "unknown short flag '") + token
                    + "'";
            return false;
        }
        if (flag.type().isBool()) {
            flags.add(new Match<>(flag, negated ? "false" : "true"));
            return true;
        }
        if (tokens.peek().type() != ArgTokenizer.Type.WORD) {
            error = "expected argument for flag '" + token + "'";
            return false;
        }
        flags.add(new Match<>(flag, tokens.next().value()));
        return true;
    }

    private boolean takesValue(int letter) {
        CliFlag flag = findByShortName(letter);
        return flag != null && !flag.type().isBool();
    }

    private @Nullable CliFlag findByName(String name) {
        CliFlag found = null;
        for (CliFlag flag : knownFlags) {
            if (flag.name().equals(name)) {
                found = flag;
            }
        }
        return found;
    }

    private @Nullable CliFlag findByShortName(int letter) {
        CliFlag found = null;
        for (CliFlag flag : knownFlags) {
            if (flag.shortName() != CliFlag.NO_SHORT_NAME && flag.shortName() == letter) {
                found = flag;
            }
        }
        return found;
    }
}
