package wavetank.sim.shell;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.explain.Explainer;
import wavetank.sim.model.Action;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.natscli.NatsCli;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.scenario.file.ActionLineParser;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;

/**
 * A simulation that is driven one input line at a time. The session keeps a history of the executed entries, so that it
 * can replay them up to an earlier time, replay them with another seed, or save them as a scenario.
 */
public final class ShellSession {
    /** The built-in commands, which are not timeline actions, with their descriptions. */
    static final ImmutableMap<String, String> BUILTINS = builtins();

    /** The built-in commands that take no argument. */
    private static final List<String> NO_ARGUMENT_COMMANDS = List.of("undo", "history", "quit", "exit");

    /** The text that the history shows for entries that came from the scenario's own timeline. */
    private static final String PLAY = "play";

    /** The outcome of a session, corresponding to the exit statuses of {@code wavetank run}. */
    public enum Status {
        OK,
        FAILED,
        BAD_INPUT
    }

    private final String sourceName;
    private final String fileName;
    private final Scenario baseScenario;
    private final String text;
    private final List<TimelineEntry> timeline;
    private final List<YamlNode> timelineNodes;
    private final CliStyle style;
    private final SuppressibleOutput output;
    private final Consumer<String> out;
    private final BiConsumer<String, String> fileWriter;
    private final List<HistoryItem> history = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();
    private Prompter prompter = Prompter.none();
    private ProgramRunner programRunner = ProgramRunner.none();
    private long seed;
    private ScenarioRun run;
    private int lineNumber;
    private int timelinePosition;
    private boolean hadBadInput;
    private boolean echo = true;

    /**
     * Creates a session and advances it to the start of the timeline.
     *
     * @param sourceName the name to show as the file in error messages
     * @param scenario the initial scenario; its timeline runs only when the user enters {@code play}
     * @param text the scenario's source text
     * @param output receives the simulation's events
     * @param out receives the shell's own messages
     * @param fileWriter takes a file name and the contents to write; throws {@link ScenarioException} on failure
     */
    public ShellSession(
            String sourceName,
            Scenario scenario,
            String text,
            long seed,
            CliStyle style,
            RunOutput output,
            Consumer<String> out,
            BiConsumer<String, String> fileWriter) {
        this.sourceName = sourceName;
        this.fileName = scenario.file();
        this.baseScenario = withoutTimeline(scenario, sourceName);
        this.text = text;
        this.timeline = scenario.timeline();
        this.timelineNodes = YamlReader.read(scenario.file(), text)
                .flatMap(root -> root.find("timeline"))
                .map(YamlNode::list)
                .orElse(List.of());
        this.seed = seed;
        this.style = style;
        this.output = new SuppressibleOutput(output);
        this.out = out;
        this.fileWriter = fileWriter;
        this.run = startRun();
        output.onRunStarted(seed);
    }

    private static ImmutableMap<String, String> builtins() {
        return ImmutableMap.<String, String>builder()
                .put("step [N]", "Advances to the next event time, N times, and prints the events.")
                .put("play [T]", "Runs the scenario file's timeline, up to time T.")
                .put("rewind T", "Goes back by T, replaying the history up to that time.")
                .put("undo", "Reverts the last line.")
                .put("seed [N]", "Prints the seed, or replays the history with seed N.")
                .put("history", "Lists the executed lines.")
                .put("save FILE", "Saves the session as a scenario file.")
                .put("help [COMMAND]", "Shows this list, or the help for one command.")
                .put("quit", "Exits the shell.")
                .buildOrThrow();
    }

    /** Returns a copy without a timeline and with {@code sourceName} as its file name. */
    private static Scenario withoutTimeline(Scenario scenario, String sourceName) {
        return scenario.toBuilder().timeline(List.of()).file(sourceName).build();
    }

    private ScenarioRun startRun() {
        ScenarioRun newRun = new ScenarioRun(baseScenario, seed, style, output);
        newRun.recordElections();
        newRun.setPrompterFactory(stdout -> new RecordingPrompter(prompter, stdout, answers));
        output.setMuted(true);
        try {
            newRun.startInteractive();
        } catch (ScenarioException e) {
            throw new ScenarioException(fileName, e.location(), e.problem());
        }
        output.setMuted(false);
        return newRun;
    }

    /** Sets the prompter for subsequent commands. */
    public void setPrompter(Prompter newPrompter) {
        prompter = newPrompter;
    }

    /**
     * Sets the runner for external programs. Only commands that the user enters may use it; commands from a scenario's
     * timeline never do.
     */
    public void setProgramRunner(ProgramRunner runner) {
        programRunner = runner;
    }

    /** Sets whether input lines are echoed in the output, as {@code wavetank run} does. The default is true. */
    public void setEcho(boolean enabled) {
        echo = enabled;
    }

    /** Returns the virtual time in µs since the start of the timeline. */
    public long time() {
        return run.time();
    }

    public Status status() {
        boolean failed =
                history.stream().anyMatch(HistoryItem::failed) || run.result().isFailure();
        return hadBadInput ? Status.BAD_INPUT : failed ? Status.FAILED : Status.OK;
    }

    /** Returns the names of the current servers, streams and consumers. */
    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        for (SimServer server : run.cluster().servers()) {
            names.add(server.name());
        }
        for (GroupRef group : run.inspector().allGroups()) {
            names.add(group instanceof GroupRef.Consumer consumer ? consumer.name() : group.text());
        }
        return names;
    }

    /** Returns the completion candidates for the word that follows the given prefix. */
    public SortedSet<String> completions(String prefix) {
        if (prefix.equals("nats") || prefix.startsWith("nats ")) {
            return NatsCli.completions(List.of(prefix.split("\\s+")).subList(1, prefix.split("\\s+").length), names());
        }
        SortedSet<String> words = names();
        for (String verb : verbs()) {
            if (verb.startsWith(prefix + " ")) {
                words.add(verb.substring(prefix.length() + 1));
            }
        }
        if (prefix.equals("explain")) {
            return new TreeSet<>(List.of("placement", "leader", "lag", "quorum", "peer-remove", "step", "violation"));
        }
        words.addAll(List.of("leader of", "one follower of", "followers of", "replicas of", "all", "one"));
        return words;
    }

    /** Returns all verbs and built-in commands. */
    public static List<String> verbs() {
        List<String> verbs = new ArrayList<>(ActionLineParser.verbs());
        BUILTINS.keySet().forEach(word -> verbs.add(word.split(" ", 2)[0]));
        return verbs;
    }

    /**
     * Executes one input line.
     *
     * @return false if the line ends the session
     * @throws ScenarioException if the line is invalid; the session is unchanged and remains usable
     */
    public boolean execute(String line) {
        lineNumber++;
        String[] words = line.strip().split("\\s+", 2);
        String argument = words.length > 1 ? words[1] : "";
        int offset = line.indexOf(argument, line.indexOf(words[0]) + words[0].length());
        if (!argument.isEmpty() && NO_ARGUMENT_COMMANDS.contains(words[0])) {
            throw error(offset, "'" + words[0] + "' takes no argument");
        }
        switch (words[0]) {
            case "" -> {}
            case "quit", "exit" -> {
                return false;
            }
            case "help" -> printHelp(argument);
            case "history" -> printHistory();
            case "save" -> save(argument, offset);
            case "seed" -> showOrChangeSeed(argument, offset);
            case "rewind" -> rewind(argument, offset);
            case "undo" -> undo();
            case "step" -> step(argument, offset);
            case "play" -> runTimeline(argument, offset);
            default -> {
                if (!line.strip().startsWith("#")) {
                    runEntry(line);
                }
            }
        }
        return true;
    }

    /** Records that a line of a script was invalid, so that the session's status becomes {@link Status#BAD_INPUT}. */
    public void markBadInput() {
        hadBadInput = true;
    }

    private ScenarioException error(int offset, String problem) {
        return new ScenarioException(sourceName, new SourceLocation(lineNumber, Math.max(0, offset) + 1), problem);
    }

    // Executing entries

    private void runEntry(String line) {
        ActionLineParser.ParsedEntry parsed = run.parseLine(sourceName, lineNumber, line);
        runEntry(line.strip(), parsed.entry(), parsed.node());
    }

    private void runEntry(String line, TimelineEntry entry, YamlNode node) {
        TimelineEntry executable = HistoryItem.convertRunToShow(entry);
        long start = run.time();
        long previousUnmetCount = run.result().unmetCount();
        answers.clear();
        output.suppressEcho(echo ? "" : line.replaceFirst("^advance\\s+", "wait "));
        try {
            run.setPrograms(line.equals(PLAY) ? ProgramRunner.none() : programRunner);
            run.execute(executable);
        } catch (ScenarioException e) {
            replayHistory();
            throw e;
        }
        boolean isCommand = executable.action().orElse(null) instanceof Action.Show;
        boolean failed = run.result().unmetCount() > previousUnmetCount || (isCommand && run.lastExitStatus() != 0);
        HistoryItem item = new HistoryItem(line, executable, node, answers, start, run.time(), failed);
        history.add(item);
        run.replaceLastEntry(item.entryForReplay());
    }

    private void step(String argument, int offset) {
        long count = argument.isEmpty() ? 1 : parseCount(argument, offset);
        for (long i = 0; i < count; i++) {
            long start = run.time();
            long[] eventCount = {0};
            long elapsed = run.step(event -> {
                eventCount[0]++;
                out.accept(event);
            });
            out.accept(
                    eventCount[0] == 0
                            ? "now at " + DurationFormat.format(run.time()) + "; only timers and commands ran\n"
                            : "");
            String line = "advance " + DurationFormat.format(elapsed).replace("µ", "u");
            ActionLineParser.ParsedEntry parsed = ActionLineParser.parse(
                    sourceName, lineNumber, line, baseScenario, ActionLineParser.KnownAssets.NONE);
            history.add(new HistoryItem(line, parsed.entry(), parsed.node(), List.of(), start, run.time(), false));
        }
    }

    private long parseCount(String text, int offset) {
        if (!text.matches("\\d{1,9}") || Long.parseLong(text) == 0) {
            throw error(offset, "invalid number '" + text + "': expected a positive integer");
        }
        return Long.parseLong(text);
    }

    private long parseDuration(String text, int offset, String example) {
        try {
            return DurationFormat.parse(text);
        } catch (SyntaxException e) {
            throw error(offset, e.getMessage() + "; example: '" + example + "'");
        }
    }

    /** Runs the scenario's own timeline, starting at the first entry that has not run yet. */
    private void runTimeline(String argument, int offset) {
        if (timeline.isEmpty()) {
            throw error(0, "there is no timeline to run; start the shell with a scenario file that has one");
        }
        long until = argument.isEmpty() ? Micros.NEVER : parseDuration(argument, offset, "play 45s");
        while (timelinePosition < timeline.size()
                && run.time() <= until
                && dueTime(timeline.get(timelinePosition)) <= until) {
            TimelineEntry next = timeline.get(timelinePosition);
            YamlNode node = timelineNodes.get(timelinePosition);
            timelinePosition++;
            runEntry(PLAY, next, node);
        }
        if (until != Micros.NEVER && until > run.time()) {
            runEntry("advance " + DurationFormat.format(until - run.time()).replace("µ", "u"));
        }
        out.accept(timelinePosition == timeline.size() ? "end of timeline\n" : "");
    }

    private long dueTime(TimelineEntry entry) {
        if (entry.trigger() instanceof Trigger.At offset) {
            return offset.micros();
        }
        return entry.trigger() instanceof Trigger.After after ? run.time() + after.micros() : run.time();
    }

    // Replaying the history

    /** Restarts the run and replays the history with output muted. */
    private void replayHistory() {
        ScenarioRun newRun = startRun();
        output.setMuted(true);
        history.forEach(item -> newRun.execute(item.entryForReplay()));
        output.setMuted(false);
        run = newRun;
        timelinePosition =
                (int) history.stream().filter(item -> item.text().equals(PLAY)).count();
    }

    private void rewind(String argument, int offset) {
        long amount = parseDuration(argument, offset, "rewind 10s");
        if (amount > run.time()) {
            throw error(
                    offset, "cannot rewind past the start: the current time is " + DurationFormat.format(run.time()));
        }
        long target = run.time() - amount;
        int previousSize = history.size();
        List<HistoryItem> kept = new ArrayList<>();
        Optional<HistoryItem> interrupted = Optional.empty();
        for (HistoryItem item : history) {
            if (item.end() <= target) {
                kept.add(item);
            } else if (interrupted.isEmpty()) {
                interrupted = Optional.of(item);
            }
        }
        history.clear();
        history.addAll(kept);
        replayHistory();
        long remaining = target - run.time();
        if (interrupted.isPresent() && interrupted.get().isWait() && remaining > 0) {
            output.setMuted(true);
            runEntry("advance " + DurationFormat.format(remaining).replace("µ", "u"));
            output.setMuted(false);
        }
        String undoneSuffix = "; " + (previousSize - kept.size()) + " of " + previousSize + " lines undone";
        out.accept("now at " + DurationFormat.format(run.time()) + (previousSize == kept.size() ? "" : undoneSuffix)
                + "\n");
    }

    private void undo() {
        if (history.isEmpty()) {
            throw error(0, "nothing to undo");
        }
        HistoryItem last = history.remove(history.size() - 1);
        replayHistory();
        out.accept("undone: " + last.text() + "; now at " + DurationFormat.format(run.time()) + "\n");
    }

    private void showOrChangeSeed(String argument, int offset) {
        if (argument.isEmpty()) {
            out.accept("seed " + seed + "\n");
            return;
        }
        if (!argument.matches("\\d{1,18}")) {
            throw error(offset, "invalid seed '" + argument + "': expected a non-negative integer");
        }
        seed = Long.parseLong(argument);
        List<HistoryItem> previousHistory = new ArrayList<>(history);
        history.clear();
        run = startRun();
        output.setMuted(true);
        previousHistory.forEach(item -> runEntry(item.text(), item.entryForReplay(), item.node()));
        output.setMuted(false);
        out.accept("seed " + seed + ": history replayed; now at " + DurationFormat.format(run.time()) + "\n");
    }

    // History, saving and help

    private void printHistory() {
        for (HistoryItem item : history) {
            out.accept(
                    String.format(Locale.ROOT, "%10s  %s\n", DurationFormat.formatMillis(item.start()), item.text()));
        }
    }

    private void save(String name, int offset) {
        String fileName = unquote(name, offset);
        if (fileName.isEmpty()) {
            throw error(offset, "'save' requires a file name, as in 'save session.yaml'");
        }
        try {
            fileWriter.accept(fileName, SessionWriter.toYaml(text, seed, history, run.time()));
        } catch (ScenarioException e) {
            throw error(offset, "'" + fileName + "' " + e.problem());
        }
        out.accept("saved: ./wavetank run " + ShellWords.quote(fileName) + "\n");
    }

    private String unquote(String name, int offset) {
        try {
            return String.join(" ", ShellWords.split(name));
        } catch (SyntaxException e) {
            throw error(offset, String.valueOf(e.getMessage()));
        }
    }

    private void printHelp(String verb) {
        if (verb.isEmpty()) {
            out.accept(ShellHelp.overview());
        } else if (verb.equals("explain")) {
            Explainer.QUESTIONS.forEach(query -> out.accept("explain " + query + "\n"));
        } else {
            out.accept(ShellHelp.forVerb(verb)
                    .orElseThrow(() -> error(5, "unknown command '" + verb + "' (type 'help' for a list)")));
        }
    }
}
