package wavetank.sim.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.Version;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.natscli.NatsCli;

/** The {@code version} command. */
@Command(description = "Show the versions of wavetank and of the simulated software.")
public final class VersionCommand implements Callable<Integer> {
    private final CliConsole console;

    public VersionCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        console.out()
                .accept("wavetank " + Version.text() + "\nnats-server " + ServerProfile.V2_14_5.keyword() + "\nnats "
                        + NatsCli.VERSION + "\n");
        return ExitCodes.OK;
    }
}
