package wavetank.sim.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.scenario.file.SchemaWriter;

/** The {@code schema} command, which prints the JSON schema of scenario files. */
@Command(
        description = "Print the JSON schema of scenario files.",
        footer = {
            "",
            "For editor completion, save the schema and start a scenario with this line:",
            "  # yaml-language-server: $$schema=wavetank.schema.json"
        })
public final class SchemaCommand implements Callable<Integer> {
    private final CliConsole console;

    public SchemaCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        console.out().accept(SchemaWriter.schema().stripTrailing() + "\n");
        return ExitCodes.OK;
    }
}
