package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.ScenarioException;

/** The {@code check} command, which validates scenario files without running them. */
@Command(description = "Validate scenario files without running them.")
public final class CheckCommand implements Callable<Integer> {
    private final CliConsole console;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Scenario files.")
    private List<String> files = new ArrayList<>();

    public CheckCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        int status = ExitCodes.OK;
        for (String file : files) {
            try {
                ScenarioFiles.load(file, Optional.empty(), console);
                console.out().accept(file + ": ok\n");
            } catch (ScenarioException | UsageException e) {
                console.printError(String.valueOf(e.getMessage()));
                status = ExitCodes.BAD_INPUT;
            }
        }
        return status;
    }
}
