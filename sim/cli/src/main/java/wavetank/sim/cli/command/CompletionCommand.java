package wavetank.sim.cli.command;

import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;

/** The {@code completion} command, which prints a shell completion script. */
@Command(
        description = "Print a completion script for bash or zsh.",
        footer = {"", "Example: source <(wavetank completion bash)"})
public final class CompletionCommand implements Callable<Integer> {
    private enum Shell {
        bash,
        zsh
    }

    private final CliConsole console;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "bash|zsh", description = "Shell to generate the script for.")
    private Shell shell = Shell.bash;

    public CompletionCommand(CliConsole console) {
        this.console = console;
    }

    /** Prints the bash script. It also works in zsh, where it enables bash compatibility first. */
    @Override
    public Integer call() {
        String script = AutoComplete.bash("wavetank", spec.commandLine().getParent());
        console.out().accept(shell == Shell.zsh ? "#compdef wavetank\n" + script : script);
        return ExitCodes.OK;
    }
}
