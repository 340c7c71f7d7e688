package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.serve.ControlClient;
import wavetank.sim.serve.ControlResponse;

/** The {@code ctl} command, which sends a control command to a running {@code serve} process. */
@Command(
        description = "Control a cluster that was started with serve.",
        sortOptions = false,
        customSynopsis = "wavetank ctl [-s URL] COMMAND ARGS...",
        footer = {
            "",
            "The command is 'status', 'speed FACTOR', or an action as in 'wavetank shell':",
            "  wavetank ctl kill n4-c1",
            "  wavetank ctl partition n1 n2 --from n3",
            "  wavetank ctl advance 10s"
        })
public final class CtlCommand implements Callable<Integer> {
    private final CliConsole console;

    @Option(
            names = {"-s", "--server"},
            paramLabel = "URL",
            description = "URL of any server in the cluster, even one that is down (default: nats://127.0.0.1:4222).")
    private String url = "nats://127.0.0.1:4222";

    @Parameters(paramLabel = "COMMAND", arity = "1..*", description = "The control command and its arguments.")
    private List<String> words = new ArrayList<>();

    public CtlCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        ControlResponse response;
        try {
            response = ControlClient.send(url, String.join(" ", words));
        } catch (ControlClient.UnreachableException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        if (response.isOk()) {
            console.out().accept(response.text() + "\n");
            return ExitCodes.OK;
        }
        console.printError(response.text());
        return ExitCodes.FAILED;
    }
}
