package wavetank.sim.scenario.yaml;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.topology.ClusterDefinition;

/** The state of parsing one file: its text, the names declared so far, and the checks deferred until the end. */
public final class ParseContext {
    /** A check of the complete scenario that returns an error message if it fails. */
    @FunctionalInterface
    public interface DeferredCheck {
        Optional<String> findProblem(Scenario scenario);
    }

    /** A range in the file. {@code end} is exclusive. */
    public record Span(SourceLocation start, SourceLocation end) {
        public boolean contains(SourceLocation location) {
            return start.compareTo(location) <= 0 && location.compareTo(end) < 0;
        }
    }

    private record PendingCheck(SourceLocation location, DeferredCheck check) {}

    private final String file;
    private final List<String> lines;
    private final Map<NameKind, Map<String, SourceLocation>> names = new EnumMap<>(NameKind.class);
    private final Set<String> labels = new LinkedHashSet<>();
    private final List<Span> entrySpans = new ArrayList<>();
    private final Map<NameKind, Set<String>> createdNames = new EnumMap<>(NameKind.class);
    private boolean isInRequest;
    private String defaultAccount = "";
    private Optional<ClusterDefinition> clusterDefinition = Optional.empty();
    private final List<PendingCheck> pendingChecks = new ArrayList<>();

    ParseContext(String file, String text) {
        this.file = file;
        this.lines = List.of(text.split("\r\n|\r|\n", -1));
    }

    public String file() {
        return file;
    }

    /** Returns a line by its 1-based number. */
    String line(int number) {
        return lines.get(number - 1);
    }

    public ScenarioException error(SourceLocation location, String problem) {
        return new ScenarioException(file, clamp(location), problem);
    }

    /** Clamps a location to the text. The YAML parser can report positions past the end. */
    private SourceLocation clamp(SourceLocation location) {
        int line = Math.min(location.line(), lines.size());
        String text = line(line);
        return new SourceLocation(line, Math.min(location.column(), text.codePointCount(0, text.length()) + 1));
    }

    /** Returns the labels declared with {@code as} anywhere in the file. */
    public Set<String> labels() {
        return labels;
    }

    /** Returns the spans of the timeline entries, in order. */
    public List<Span> entrySpans() {
        return entrySpans;
    }

    /** Returns the default account for streams and workloads. */
    public String defaultAccount() {
        return defaultAccount;
    }

    public void setDefaultAccount(String name) {
        defaultAccount = name;
    }

    /** Returns the servers and accounts if they come from configuration files rather than from the scenario. */
    public Optional<ClusterDefinition> clusterDefinition() {
        return clusterDefinition;
    }

    public void setClusterDefinition(ClusterDefinition definition) {
        clusterDefinition = Optional.of(definition);
    }

    /** Removes the names declared within the span. */
    public void undeclareWithin(Span span) {
        names.values().forEach(locations -> locations.values().removeIf(span::contains));
    }

    /**
     * Declares a name.
     *
     * @throws ScenarioException if the name is already declared
     */
    public void declare(NameKind kind, String name, SourceLocation location) {
        SourceLocation other = namesOf(kind).putIfAbsent(name, location);
        if (other != null) {
            SourceLocation first = location.compareTo(other) < 0 ? location : other;
            SourceLocation second = first.equals(other) ? location : other;
            throw error(
                    second,
                    "duplicate " + kind.keyword() + " '" + name + "' (first declared on line " + first.line() + ")");
        }
    }

    /** Declares a name that a timeline entry creates. Several entries may create the same name. */
    public void declareCreated(NameKind kind, String name) {
        createdNamesOf(kind).add(name);
    }

    /** Parses the contents of a request that a timeline entry sends; see {@link #isInRequest}. */
    public <T> T parseRequest(NodeParser<T> parser, YamlNode value) {
        isInRequest = true;
        try {
            return parser.parse(value);
        } finally {
            isInRequest = false;
        }
    }

    /**
     * Returns whether the current node is part of a request. Its values are not validated, because a scenario may send an
     * invalid request to check the server's response.
     */
    public boolean isInRequest() {
        return isInRequest;
    }

    public boolean isDeclared(NameKind kind, String name) {
        return namesOf(kind).containsKey(name) || createdNamesOf(kind).contains(name);
    }

    public Collection<String> declared(NameKind kind) {
        Set<String> all = new LinkedHashSet<>(namesOf(kind).keySet());
        all.addAll(createdNamesOf(kind));
        return all;
    }

    private Set<String> createdNamesOf(NameKind kind) {
        return createdNames.computeIfAbsent(kind, k -> new LinkedHashSet<>());
    }

    private Map<String, SourceLocation> namesOf(NameKind kind) {
        return names.computeIfAbsent(kind, k -> new LinkedHashMap<>());
    }

    /** Registers a deferred check that the name is declared somewhere in the file. */
    public void requireDeclared(NameKind kind, String name, SourceLocation location) {
        defer(
                location,
                scenario -> isDeclared(kind, name) ? Optional.empty() : Optional.of(unknownNameMessage(kind, name)));
    }

    /** Returns the error message for an undeclared name. */
    public String unknownNameMessage(NameKind kind, String name) {
        Collection<String> knownNames = declared(kind);
        String suggestion = SpellingSuggester.didYouMean(name, knownNames);
        return "unknown " + kind.keyword() + " '" + name + "'"
                + (suggestion.isEmpty() ? formatKnownNames(kind, knownNames) : suggestion);
    }

    private static String formatKnownNames(NameKind kind, Collection<String> knownNames) {
        if (knownNames.isEmpty()) {
            return " (the file has no " + kind.keyword() + ")";
        }
        String listed = String.join(", ", knownNames.stream().limit(8).toList());
        return " (known: " + listed + (knownNames.size() > 8 ? ", …" : "") + ")";
    }

    /** Registers a check to run after the whole file has been parsed. */
    public void defer(SourceLocation location, DeferredCheck check) {
        pendingChecks.add(new PendingCheck(location, check));
    }

    /** Runs the deferred checks in source order and throws at the first failure. */
    public void runDeferredChecks(Scenario scenario) {
        pendingChecks.sort((a, b) -> a.location().compareTo(b.location()));
        for (PendingCheck pending : pendingChecks) {
            pending.check.findProblem(scenario).ifPresent(problem -> {
                throw error(pending.location, problem);
            });
        }
    }
}
