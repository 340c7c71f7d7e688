package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Runs an interaction script. A script consists of blocks, each with commands, a {@code ----} line, the expected output
 * and a blank line. Lines that start with {@code #} are comments.
 *
 * <p>The commands are defined in {@link GroupScriptCommands}, {@link NetworkScriptCommands}, {@link DiskScriptCommands}
 * and {@link InspectionScriptCommands}.
 */
final class InteractionRunner {
    private static final String SEPARATOR = "----";

    private final InteractionContext context = new InteractionContext();
    private final List<CommandSet> commandSets = List.of(
            new GroupScriptCommands(context),
            new NetworkScriptCommands(context),
            new DiskScriptCommands(context),
            new InspectionScriptCommands(context));

    /** A group of related script commands. */
    interface CommandSet {
        /** Executes a command. Returns false if it does not belong to this set. */
        boolean execute(String name, List<String> args);
    }

    /** Runs the script and returns it with the actual output in place of the expected output. */
    String run(String script) {
        StringBuilder result = new StringBuilder();
        List<String> block = new ArrayList<>();
        boolean inExpectedOutput = false;
        for (String line : script.split("\n", -1)) {
            if (inExpectedOutput) {
                inExpectedOutput = !line.isEmpty();
            } else if (line.equals(SEPARATOR)) {
                result.append(SEPARATOR).append('\n').append(runBlock(block)).append('\n');
                block.clear();
                inExpectedOutput = true;
            } else {
                result.append(line).append('\n');
                if (!line.isEmpty() && !line.startsWith("#")) {
                    block.add(line);
                }
            }
        }
        return result.toString().stripTrailing() + "\n";
    }

    private String runBlock(List<String> commands) {
        for (String command : commands) {
            execute(command);
        }
        List<String> lines = context.takePrinted();
        return lines.isEmpty() ? "ok\n" : String.join("\n", lines) + "\n";
    }

    private void execute(String command) {
        List<String> words = Arrays.asList(command.split(" +"));
        List<String> args = words.subList(1, words.size());
        if (commandSets.stream().noneMatch(commandSet -> commandSet.execute(words.get(0), args))) {
            throw new IllegalArgumentException(command);
        }
        context.printTrace();
    }
}
