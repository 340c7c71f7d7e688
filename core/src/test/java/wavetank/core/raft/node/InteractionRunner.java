package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Plays an interaction file: blocks of commands, a line {@code ----}, what they print, an empty line. Lines that begin with {@code #}
 * between blocks tell the story. What may be commanded is said in {@link GroupScriptCommands}, {@link NetworkScriptCommands}, {@link DiskScriptCommands} and
 * {@link InspectionScriptCommands}.
 */
final class InteractionRunner {
    private static final String SEPARATOR = "----";

    private final InteractionContext context = new InteractionContext();
    private final List<CommandSet> commandSets = List.of(
            new GroupScriptCommands(context),
            new NetworkScriptCommands(context),
            new DiskScriptCommands(context),
            new InspectionScriptCommands(context));

    /** Commands of one kind. */
    interface CommandSet {
        /** Carries the command out; false if it is none of these. */
        boolean execute(String name, List<String> args);
    }

    /** The file as it should read. */
    String run(String file) {
        StringBuilder result = new StringBuilder();
        List<String> block = new ArrayList<>();
        boolean output = false;
        for (String line : file.split("\n", -1)) {
            if (output) {
                output = !line.isEmpty();
            } else if (line.equals(SEPARATOR)) {
                result.append(SEPARATOR).append('\n').append(runBlock(block)).append('\n');
                block.clear();
                output = true;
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
