package wavetank.sim.cli;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import wavetank.sim.nats.NatsCli;
import wavetank.sim.scenario.ServerProfile;

@Command(description = "Show the versions of wavetank and of what it simulates.")
final class VersionCommand implements Callable<Integer> {
    private final CliConsole console;

    VersionCommand(CliConsole console) {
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
