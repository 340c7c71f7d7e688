package wavetank.sim.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;
import wavetank.sim.model.text.SpellingSuggester;

/** Formatter that turns picocli parse errors into one-line messages. */
final class UsageErrors {
    private UsageErrors() {}

    static String format(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return formatUnmatched(unmatched.getUnmatched().get(0), e.getCommandLine());
        }
        String text = String.valueOf(e.getMessage())
                .strip()
                .replaceFirst("^Error: ", "")
                .replaceFirst("is not an? (int|long)$", "is not an integer");
        return text.isEmpty()
                ? "invalid command line"
                : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
    }

    private static String formatUnmatched(String argument, CommandLine command) {
        String suffix = command.getParent() == null ? "" : " for " + command.getCommandName();
        if (argument.startsWith("-")) {
            String flag = argument.contains("=") ? argument.substring(0, argument.indexOf('=')) : argument;
            return "unknown flag " + flag + suffix + SpellingSuggester.didYouMean(flag, optionNames(command));
        }
        if (command.getParent() == null) {
            return "unknown command '" + argument + "'"
                    + SpellingSuggester.didYouMean(
                            argument, command.getSubcommands().keySet());
        }
        return "unexpected argument '" + argument + "'" + suffix;
    }

    private static List<String> optionNames(CommandLine command) {
        List<String> names = new ArrayList<>();
        command.getCommandSpec().options().forEach(option -> names.addAll(List.of(option.names())));
        return names;
    }
}
