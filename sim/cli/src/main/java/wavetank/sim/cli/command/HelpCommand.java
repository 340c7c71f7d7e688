package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.text.SpellingSuggester;

/** The {@code help} command. */
@Command(description = "Show help for a command or for the exit statuses.")
public final class HelpCommand implements Callable<Integer> {
    private static final String EXIT_CODES = "exit-codes";

    private final CliConsole console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "COMMAND|exit-codes",
            arity = "0..1",
            description = "Help topic (default: the list of commands).")
    private String topic = "";

    public HelpCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        console.out().accept(page());
        return ExitCodes.OK;
    }

    private String page() {
        CommandLine root = spec.commandLine().getParent();
        Map<String, CommandLine> commands = root.getSubcommands();
        if (topic.isEmpty()) {
            return root.getUsageMessage();
        }
        if (topic.equals(EXIT_CODES)) {
            return ExitCodes.HELP_TEXT;
        }
        CommandLine command = commands.get(topic);
        if (command == null) {
            List<String> topics = new ArrayList<>(commands.keySet());
            topics.add(EXIT_CODES);
            throw new UsageException(
                    "unknown help topic '" + topic + "'" + SpellingSuggester.didYouMean(topic, topics));
        }
        return command.getUsageMessage();
    }
}
