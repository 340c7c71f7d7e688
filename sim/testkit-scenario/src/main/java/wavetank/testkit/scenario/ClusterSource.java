package wavetank.testkit.scenario;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import wavetank.core.api.common.Payload;
import wavetank.sim.check.Invariant;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.invariant.ViolationPolicy;
import wavetank.sim.importer.CaptureException;
import wavetank.sim.importer.CaptureFile;
import wavetank.sim.importer.ScenarioImporter;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SettleSpec;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.run.output.RunResult;
import wavetank.sim.scenario.conf.ClusterConfReader;
import wavetank.sim.scenario.conf.ConfEnvironment;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.testkit.Cluster;

/**
 * A description of a cluster that was read from files, from which tests start {@link Cluster}s.
 *
 * <p>The factory methods read and validate the files once. A source is immutable and thread-safe, so a property can
 * keep it in a constant and start a cluster for every try:
 *
 * <pre>{@code
 * static final ClusterSource PRODUCTION = ClusterSource.fromScenario(Path.of("production.yaml"));
 *
 * void survivesFaults(long seed, FaultSchedule faults) {
 *     Cluster cluster = PRODUCTION.seed(seed).start();
 *     cluster.run(faults);
 *     cluster.healAndSettle();
 *     assertThat(cluster).hasNoLostMessages();
 * }
 * }</pre>
 *
 * <table>
 *   <caption>The parts of a scenario that each method uses</caption>
 *   <tr><th>Method</th><th>Servers, accounts, network, streams</th><th>Workloads</th><th>Timeline, faults, nemesis</th></tr>
 *   <tr><td>{@link #start()}</td><td>yes</td><td>no</td><td>no</td></tr>
 *   <tr><td>{@link #startWithWorkloads()}</td><td>yes</td><td>yes</td><td>no</td></tr>
 *   <tr><td>{@link #runTimeline()}</td><td>yes</td><td>yes</td><td>yes</td></tr>
 * </table>
 *
 * <p>All three apply the scenario's {@code checks}, and allow the anomalies that it allows, in any number. They ignore
 * {@code show}, {@code settle} and the top-level {@code expect}, because the test decides how the run ends.
 */
public final class ClusterSource {
    private final Scenario scenario;
    private final long seed;
    private final List<String> notes;

    private ClusterSource(Scenario scenario, long seed, List<String> notes) {
        this.scenario = scenario;
        this.seed = seed;
        this.notes = List.copyOf(notes);
    }

    // ---- sources

    /**
     * Reads a scenario file, such as one that {@code wavetank import} or {@link Cluster#toScenario()} wrote.
     *
     * @throws IllegalArgumentException if the scenario is invalid; the message has the form
     *     {@code FILE:LINE:COLUMN: problem}
     * @throws UncheckedIOException if the file cannot be read
     */
    public static ClusterSource fromScenario(Path file) {
        return parse(
                requireNonNull(file, "file").toString(), new String(read(file), StandardCharsets.UTF_8), List.of());
    }

    /**
     * Parses the YAML text of a scenario. Relative paths in it are resolved against the working directory.
     *
     * @throws IllegalArgumentException if the scenario is invalid; the message gives the line and column
     */
    public static ClusterSource fromScenarioText(String yaml) {
        return parse("scenario", requireNonNull(yaml, "yaml"), List.of());
    }

    /**
     * Imports monitoring data of a real cluster, as {@code wavetank import} does. {@link #notes()} lists what the import
     * assumed or omitted. The workloads reproduce the captured publish rates, and the timeline kills the servers that
     * were down.
     *
     * @param files an archive from {@code nats audit gather}, or the output of
     *     {@code nats server request jetstream --all} or of the {@code /jsz} endpoints
     * @throws IllegalArgumentException if there is no file, or the files are not a capture
     * @throws UncheckedIOException if a file cannot be read
     */
    public static ClusterSource fromCapture(Path... files) {
        List<CaptureFile> captures = requireSome(files).stream()
                .map(file -> new CaptureFile(file.toString(), Payload.of(read(file))))
                .toList();
        try {
            ScenarioImporter.Result imported = ScenarioImporter.importWithRealNames(captures);
            return parse(captures.get(0).name(), imported.text(), imported.notes());
        } catch (CaptureException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Reads the servers and accounts from nats-server configuration files, one per server. The cluster has no streams.
     * {@link #notes()} lists the settings that are not simulated.
     *
     * @throws IllegalArgumentException if there is no file, or a file is invalid or cannot be read
     */
    public static ClusterSource fromServerConfigs(Path... files) {
        List<String> invocations = requireSome(files).stream()
                .map(file -> ShellWords.quote(file.toString()))
                .toList();
        try {
            ClusterDefinition definition =
                    ClusterConfReader.read(invocations, "", ConfEnvironment.onDisk(new TreeMap<>()));
            // Parsing adds the default account, which an exported scenario would have too.
            return parse(
                    files[0].toString(),
                    ScenarioWriter.format(Scenario.of("Configured servers", definition)),
                    definition.warnings());
        } catch (ScenarioException | SyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static ClusterSource parse(String name, String yaml, List<String> notes) {
        try {
            Scenario scenario = ScenarioReader.read(name, yaml);
            ScenarioRun.requireSupported(scenario);
            return new ClusterSource(
                    withoutEnding(scenario),
                    scenario.seeds().ranges().get(0).first(),
                    Stream.concat(notes.stream(), scenario.warnings().stream()).toList());
        } catch (ScenarioException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Removes everything that depends on when the run ends, because the test continues it. */
    private static Scenario withoutEnding(Scenario scenario) {
        Stream<Invariant> implied = ViolationPolicy.expectsLoss(scenario) ? Stream.of(Invariant.D2) : Stream.empty();
        return scenario.toBuilder()
                .allow(Stream.concat(scenario.allow().stream().map(AllowedAnomaly::id), implied)
                        .distinct()
                        .map(invariant -> new AllowedAnomaly(SourceLocation.UNKNOWN, invariant, Optional.empty()))
                        .toList())
                .nemesis(scenario.nemesis()
                        .map(nemesis ->
                                nemesis.withFixedEnd(scenario.runForMicros().orElseThrow())))
                .settle(SettleSpec.DEFAULT)
                .expect(List.of())
                .show(List.of())
                .build();
    }

    private static List<Path> requireSome(Path[] files) {
        if (requireNonNull(files, "files").length == 0) {
            throw new IllegalArgumentException("files must name at least one file");
        }
        return Stream.of(files)
                .map(file -> requireNonNull(file, "element of files"))
                .toList();
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "no such file" : e.getMessage();
            throw new UncheckedIOException("cannot read " + file.toAbsolutePath() + ": " + reason, e);
        }
    }

    // ---- settings

    /** Returns a source with another seed. The default is the scenario's first seed, or 1 if it has none. */
    public ClusterSource seed(long newSeed) {
        return new ClusterSource(scenario, newSeed, notes);
    }

    /** Returns what was assumed or omitted while reading the files, one line per note. */
    public List<String> notes() {
        return notes;
    }

    // ---- clusters

    /**
     * Starts the servers and creates the streams, consumers and preloaded messages. The cluster is returned at time
     * zero, with a leader in every group, and with no workload or fault.
     *
     * @throws IllegalStateException if the servers reject a stream or consumer, or the cluster does not form
     */
    public Cluster start() {
        return startWithoutFaults(List.of());
    }

    /**
     * Like {@link #start()}, but also schedules the scenario's workloads. They run until their {@code to time} or until
     * {@link Cluster#healAndSettle()}.
     *
     * @throws IllegalStateException if the servers reject a stream or consumer, or the cluster does not form
     */
    public Cluster startWithWorkloads() {
        return startWithoutFaults(scenario.workloads());
    }

    private Cluster startWithoutFaults(List<WorkloadSpec> workloads) {
        Scenario setup = scenario.toBuilder()
                .workloads(workloads)
                .timeline(List.of())
                .faults(List.of())
                .nemesis(Optional.empty())
                .build();
        return start(new ClusterHarness(setup, seed, true), ClusterHarness::startWorkloadsAndFaults);
    }

    /**
     * Runs the scenario as {@code wavetank run} does, and returns the cluster at the end of its {@code run for} time,
     * or 30 s after the last entry if there is none. The cluster has not settled: faults are still in effect and
     * workloads still run.
     *
     * @throws AssertionError if a timeline entry fails or its expectation is not met
     * @throws wavetank.testkit.InvariantViolationError at a violation, or after an anomaly that is not allowed
     * @throws IllegalStateException if the servers reject a stream or consumer, or the cluster does not form
     */
    public Cluster runTimeline() {
        ScenarioRun run = new ScenarioRun(scenario, seed, CliStyle.MODERN, new NoOpOutput());
        Cluster cluster = start(run.harness(), harness -> run.runTimeline());
        String failures = run.result().expectations().stream()
                .filter(RunResult.Outcome::failsRun)
                .map(outcome -> "\n  " + scenario.file() + ":"
                        + outcome.location().line() + ": " + outcome.text() + ": " + outcome.description())
                .collect(Collectors.joining());
        if (!failures.isEmpty()) {
            throw new AssertionError("The timeline failed with seed " + seed + ":" + failures);
        }
        return cluster;
    }

    private Cluster start(ClusterHarness harness, Consumer<ClusterHarness> afterSetUp) {
        try {
            Cluster cluster = Cluster.attach(harness);
            cluster.changeHarness(afterSetUp);
            return cluster;
        } catch (ScenarioException e) {
            throw new IllegalStateException(e.getMessage() + " (seed " + seed + ")", e);
        }
    }

    /** Returns the title of the scenario and the seed. */
    @Override
    public String toString() {
        return scenario.title() + " (seed " + seed + ")";
    }
}
