package wavetank.sim.cli.command;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.OutputPaths;
import wavetank.sim.cli.support.TextFileWriter;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.serve.ServedCluster;
import wavetank.sim.serve.SessionRecording;

/** The {@code serve} command, which exposes a simulated cluster to real NATS clients. */
@Command(
        description = "Serve a simulated cluster to real NATS clients on loopback.",
        sortOptions = false,
        customSynopsis = {
            "wavetank serve [FILE] [--topology SPEC | --config CONF...] [--port N]",
            "                      [--http N] [--speed 1x|10x|max] [--record FILE] [--seed N]"
        },
        footer = {
            "",
            "Servers listen on consecutive ports, starting at --port for clients and --http for monitoring. Without"
                    + " these options, ports set in the scenario or configuration files take precedence.",
            "",
            "Default users: app (password app) and admin (password s3cr3t!, system account).",
            "",
            "Prints one line per server followed by 'ready', and runs until SIGINT or SIGTERM."
        })
public final class ServeCommand implements Callable<Integer> {
    private static final int DEFAULT_CLIENT_PORT = 4222;
    private static final int DEFAULT_MONITORING_PORT = 8222;

    private final CliConsole console;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Serve the cluster of this scenario file, without running its timeline.")
    private String file = "";

    @Mixin
    private ClusterOptions clusterOptions = new ClusterOptions();

    @Option(names = "--port", paramLabel = "N", description = "Client port of the first server (default: 4222).")
    private @Nullable Integer port;

    @Option(names = "--http", paramLabel = "N", description = "Monitoring port of the first server (default: 8222).")
    private @Nullable Integer http;

    @Option(
            names = "--speed",
            paramLabel = "S",
            description = "Speed of virtual time relative to real time: a factor such as 10x, or max (default: 1x).")
    private String speed = "1x";

    @Option(names = "--record", paramLabel = "FILE", description = "Record all client input to this file, for replay.")
    private String record = "";

    @Option(names = "--seed", paramLabel = "N", description = "Override the scenario's seed.")
    private String seed = "";

    public ServeCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        Scenario scenario = clusterOptions.loadScenario(file, console);
        List<Integer> ports = assignPorts(scenario, port, DEFAULT_CLIENT_PORT, Topology.Ports::clients);
        List<Integer> httpPorts = assignPorts(scenario, http, DEFAULT_MONITORING_PORT, Topology.Ports::monitoring);
        if (!ServedCluster.isValidSpeed(speed)) {
            throw new UsageException("invalid --speed '" + speed + "': expected a factor such as 10x, or max");
        }
        long runSeed = ClusterOptions.resolveSeed(seed, console, scenario);
        SessionRecording.Source source = new SessionRecording.Source(
                scenario.file(), clusterOptions.scenarioText(file, scenario), realTimeEpoch(scenario));
        OutputPaths.checkDistinct(file.isEmpty() ? List.of() : List.of(file), record);
        try (TextFileWriter recordFile = record.isEmpty() ? null : new TextFileWriter(record);
                ServedCluster served = start(new ServedCluster.Settings(
                        source,
                        runSeed,
                        ports,
                        httpPorts,
                        speed,
                        Optional.ofNullable(recordFile).map(file -> file::writeLine),
                        Optional.empty()))) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                served.stop();
                if (recordFile != null) {
                    recordFile.finish();
                }
            }));
            IntConsumer printServer = i -> console.out()
                    .accept(served.servers().get(i) + " " + served.url(i) + " " + served.httpUrl(i) + "\n");
            IntStream.range(0, served.servers().size()).forEach(printServer);
            served.onServerJoined(printServer);
            console.out().accept("ready\n");
            served.await();
            Throwable failure = served.failure();
            if (failure != null) {
                throw new IllegalStateException("the simulation stopped unexpectedly: " + failure, failure);
            }
        }
        return ExitCodes.OK;
    }

    /**
     * Returns the date and time at which the servers' clocks must start in order to match real time, or empty if the
     * scenario sets its own epoch. The clocks must match because real clients compute timestamps, such as a consumer
     * start time of one hour ago, from their own clocks.
     */
    private static Optional<Instant> realTimeEpoch(Scenario scenario) {
        return scenario.epoch().equals(Scenario.DEFAULT_EPOCH)
                ? Optional.of(Instant.now()
                        .minus(SessionRecording.Source.STARTUP_TIME)
                        .truncatedTo(ChronoUnit.MILLIS))
                : Optional.empty();
    }

    /**
     * Assigns a port to each server: consecutive ports from the requested one if given, otherwise the server's
     * configured port, otherwise consecutive ports from the default.
     */
    private static List<Integer> assignPorts(
            Scenario scenario,
            @Nullable Integer requested,
            int defaultPort,
            Function<Topology.Ports, OptionalInt> configuredPort) {
        List<Topology.Server> servers = scenario.topology().servers();
        int first = requested == null ? defaultPort : requested;
        if (first < 1 || first + servers.size() - 1 > ServedCluster.MAX_PORT) {
            throw new UsageException("invalid port " + first + ": the ports of all " + servers.size()
                    + " servers must be between 1 and 65535");
        }
        List<Integer> ports = new ArrayList<>();
        for (Topology.Server server : servers) {
            int next = first + ports.size();
            ports.add(requested == null ? configuredPort.apply(server.ports()).orElse(next) : next);
        }
        return ports;
    }

    private static ServedCluster start(ServedCluster.Settings settings) {
        try {
            return ServedCluster.start(settings);
        } catch (ServedCluster.PortInUseException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
