package wavetank.sim.scenario.file;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.Action;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.phrase.SelectorParser;
import wavetank.sim.scenario.yaml.InputLine;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.YamlNode;

/**
 * Parses the one-line form of a timeline entry, which the interactive shell and the {@code wavetank ctl} command use:
 * {@code kill leader of ORDERS --for 10s}, {@code partition n1 n2 --from n3}, {@code nats stream report},
 * {@code advance 5s}, {@code until ORDERS has a leader within 20s}.
 *
 * <p>A line consists of a verb, a target and {@code --key value} options, in which hyphens replace the spaces of a key.
 * The line is converted to the equivalent YAML map and then parsed like an entry in a scenario file.
 */
public final class ActionLineParser {
    /**
     * The streams and consumers that currently exist. A line may reference them even if the scenario does not declare
     * them.
     */
    public record KnownAssets(List<String> streams, List<String> consumers) {
        /** No streams or consumers. */
        public static final KnownAssets NONE = new KnownAssets(List.of(), List.of());

        public KnownAssets {
            streams = List.copyOf(streams);
            consumers = List.copyOf(consumers);
        }
    }

    /** A parsed entry and its equivalent YAML node. */
    public record ParsedEntry(TimelineEntry entry, YamlNode node) {}

    private static final Pattern OPTION = Pattern.compile("\\s--([a-z][a-z-]*)(?:\\s+|$)");
    private static final Pattern WITHIN = Pattern.compile("\\s+within\\s+(\\S+)\\s*$");
    private static final Pattern ARROW = Pattern.compile("->");

    /** Verbs that exist only in the one-line form, mapped to the equivalent keys in a scenario file. */
    private static final Map<String, String> VERB_ALIASES =
            ImmutableMap.of("advance", "wait", "until", "when", "nats", "run");

    /** Verbs that take the rest of the line verbatim, without option parsing. */
    private static final List<String> VERBATIM_VERBS = List.of("nats", "run", "show", "explain", "mark", "api");

    /**
     * The YAML key for an action's positional argument, by verb. Actions that are not listed use {@code target} or
     * {@code servers}.
     */
    private static final Map<String, String> POSITIONAL_KEYS =
            ImmutableMap.of("partition", "groups", "drop", "messages", "add server", "name");

    private final InputLine line;
    private final String text;

    private ActionLineParser(InputLine line) {
        this.line = line;
        this.text = line.text();
    }

    /**
     * Parses a line.
     *
     * @param source the name to show as the file in error messages
     * @param lineNumber the 1-based line number
     * @param scenario the scenario, with the entries executed so far as its timeline
     * @throws ScenarioException if the line is invalid
     */
    public static ParsedEntry parse(
            String source, int lineNumber, String text, Scenario scenario, KnownAssets knownAssets) {
        InputLine line = new InputLine(source, lineNumber, text);
        declareNames(line, scenario, knownAssets);
        YamlNode value = new ActionLineParser(line).parseEntry();
        TimelineEntry entry = TimelineParser.ENTRY.parse(value);
        line.context().runDeferredChecks(scenario);
        return new ParsedEntry(entry, value);
    }

    /** Returns all verbs, in documentation order. */
    public static List<String> verbs() {
        List<String> verbs = new ArrayList<>(List.of("nats", "advance", "until"));
        ActionParser.ALL.forEach(key -> verbs.add(key.name()));
        verbs.removeAll(List.of("run", "wait"));
        return verbs;
    }

    /** Returns the first sentence of an action's description, or empty if the verb is not an action. */
    public static Optional<String> describe(String verb) {
        return ActionParser.ALL.stream()
                .filter(key -> key.name().equals(verb))
                .map(key -> key.description().replaceFirst("(?<=\\.) .*", ""))
                .findFirst();
    }

    private static void declareNames(InputLine line, Scenario scenario, KnownAssets knownAssets) {
        line.context().setDefaultAccount(scenario.accounts().get(0).name());
        for (Topology.Cluster cluster : scenario.topology().clusters()) {
            declareIfAbsent(line, NameKind.CLUSTER, cluster.name());
        }
        scenario.topology().servers().forEach(server -> declareIfAbsent(line, NameKind.SERVER, server.name()));
        scenario.accounts().forEach(account -> declareIfAbsent(line, NameKind.ACCOUNT, account.name()));
        scenario.workloads().forEach(workload -> declareIfAbsent(line, NameKind.WORKLOAD, workload.name()));
        knownAssets.streams().forEach(stream -> declareIfAbsent(line, NameKind.STREAM, GroupRef.streamName(stream)));
        knownAssets
                .consumers()
                .forEach(consumer -> declareIfAbsent(line, NameKind.CONSUMER, GroupRef.streamName(consumer)));
        for (TimelineEntry entry : scenario.timeline()) {
            entry.label().ifPresent(line.context().labels()::add);
            if (entry.action().orElse(null) instanceof Action.AddServer added) {
                declareIfAbsent(line, NameKind.SERVER, added.name());
            } else if (entry.action().orElse(null) instanceof Action.AddWorkload added) {
                declareIfAbsent(line, NameKind.WORKLOAD, added.workload().name());
            }
        }
    }

    private static void declareIfAbsent(InputLine line, NameKind kind, String name) {
        if (!line.context().isDeclared(kind, name)) {
            line.context().declare(kind, name, SourceLocation.UNKNOWN);
        }
    }

    private YamlNode parseEntry() {
        int start = contentStart();
        String verb = findVerb(start);
        int verbEnd = start + verb.length();
        if (verb.equals("nats")) {
            return line.map(ImmutableMap.of("run", line.text(start, contentEnd())));
        }
        if (VERBATIM_VERBS.contains(verb)) {
            return line.map(ImmutableMap.of(
                    verb,
                    verb.equals("api") ? parseApiRequest(verbEnd) : line.text(skipWhitespace(verbEnd), contentEnd())));
        }
        return parseWithOptions(verb, verbEnd);
    }

    private int contentStart() {
        int start = 0;
        while (start < text.length() && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        return start;
    }

    private int contentEnd() {
        return text.stripTrailing().length();
    }

    private int skipWhitespace(int offset) {
        int position = offset;
        while (position < contentEnd() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        return position;
    }

    /** Returns the longest verb that the line starts with. */
    private String findVerb(int start) {
        String longestMatch = "";
        List<String> allVerbs = new ArrayList<>(verbs());
        allVerbs.addAll(List.of("run", "wait"));
        for (String verb : allVerbs) {
            boolean matches = text.startsWith(verb, start)
                    && (text.length() == start + verb.length()
                            || Character.isWhitespace(text.charAt(start + verb.length())));
            longestMatch = matches && verb.length() > longestMatch.length() ? verb : longestMatch;
        }
        if (longestMatch.isEmpty()) {
            String word = text.substring(start).split("\\s", 2)[0];
            String suggestion = SpellingSuggester.didYouMean(word, allVerbs);
            throw line.error(
                    start,
                    "unknown action '" + word + "'"
                            + (suggestion.isEmpty() ? " (type 'help' for a list)" : suggestion));
        }
        return longestMatch;
    }

    private YamlNode parseApiRequest(int verbEnd) {
        int from = skipWhitespace(verbEnd);
        if (from < contentEnd() && text.charAt(from) == '{') {
            return line.value(from, contentEnd());
        }
        int subjectEnd = from;
        while (subjectEnd < contentEnd() && !Character.isWhitespace(text.charAt(subjectEnd))) {
            subjectEnd++;
        }
        Map<String, YamlNode> request = new LinkedHashMap<>();
        request.put("subject", line.text(from, subjectEnd));
        if (skipWhitespace(subjectEnd) < contentEnd()) {
            request.put("body", line.text(skipWhitespace(subjectEnd), contentEnd()));
        }
        return line.map(request);
    }

    /**
     * Parses {@code VERB TARGET --key value …}. Options of the timeline entry, such as {@code --for}, go into the
     * entry's map; all other options go into the action's map.
     */
    private YamlNode parseWithOptions(String verb, int verbEnd) {
        Matcher option = OPTION.matcher(text);
        boolean found = option.find(Math.max(verbEnd - 1, 0));
        int end = found ? option.start() : text.length();
        Map<String, YamlNode> entryKeys = new LinkedHashMap<>();
        Map<String, YamlNode> actionKeys = new LinkedHashMap<>();
        while (found) {
            String name = option.group(1).replace('-', ' ');
            int from = option.end();
            found = option.find();
            int to = found ? option.start() : text.length();
            if (text.substring(from, to).isBlank()) {
                throw line.error(from, "'--" + name.replace(' ', '-') + "' has no value");
            }
            boolean isPowerOffWithinOption = name.equals("within") && verb.equals("power off");
            boolean isEntryKey = !isPowerOffWithinOption
                    && TimelineParser.ENTRY_OPTIONS.stream()
                            .anyMatch(key -> key.name().equals(name));
            if ((isEntryKey ? entryKeys : actionKeys).put(name, parseValue(verb, name, from, to)) != null) {
                throw line.error(from, "'--" + name.replace(' ', '-') + "' is given twice");
            }
        }
        String key = VERB_ALIASES.getOrDefault(verb, verb);
        Map<String, YamlNode> entry = new LinkedHashMap<>();
        if (verb.equals("until")) {
            parseUntil(skipWhitespace(verbEnd), end, entry);
        } else {
            entry.put(
                    key,
                    parseAction(verb, skipWhitespace(verbEnd), Math.max(skipWhitespace(verbEnd), end), actionKeys));
        }
        actionKeys.keySet().stream()
                .filter(k -> verb.equals("until"))
                .findFirst()
                .ifPresent(k -> {
                    throw line.error(verbEnd, "unknown option '--" + k + "'");
                });
        entry.putAll(entryKeys);
        return line.map(entry);
    }

    private void parseUntil(int from, int to, Map<String, YamlNode> entry) {
        Matcher within = WITHIN.matcher(text).region(from, Math.max(from, to));
        boolean hasTimeout = within.find();
        entry.put(
                "when",
                line.text(
                        from,
                        hasTimeout
                                ? within.start()
                                : Math.max(
                                        from,
                                        text.substring(0, to).stripTrailing().length())));
        if (hasTimeout) {
            entry.put("within", line.text(within.start(1), within.end(1)));
        }
    }

    private YamlNode parseAction(String verb, int from, int to, Map<String, YamlNode> actionKeys) {
        boolean blank = text.substring(from, to).isBlank();
        if (blank && List.of("heal", "start workload", "stop workload").contains(verb)) {
            return line.text("all", from, to);
        }
        if (blank && verb.equals("settle")) {
            return line.text("yes", from, to);
        }
        if (blank && actionKeys.isEmpty()) {
            throw line.error(from, "'" + verb + "' requires " + describeMissingArgument(verb));
        }
        Map<String, YamlNode> fields = new LinkedHashMap<>();
        if (verb.equals("partition") && actionKeys.containsKey("from")) {
            YamlNode others = actionKeys.remove("from");
            return parsePartition(List.of(parseServers(from, to), others), from, to, actionKeys);
        }
        if (!blank) {
            String positionalKey = verb.equals("slow")
                            && ARROW.matcher(text.substring(from, to)).find()
                    ? "link"
                    : positionalKey(verb);
            YamlNode target = parseValue(verb, positionalKey, from, to);
            if (actionKeys.isEmpty() && !positionalKey.equals("link")) {
                return target;
            }
            fields.put(positionalKey, target);
        }
        fields.putAll(actionKeys);
        return line.map(fields);
    }

    private static String positionalKey(String verb) {
        boolean isDiskFault =
                DiskActionParser.ALL.stream().anyMatch(key -> key.name().equals(verb));
        return ClientActionParser.mainKey(verb)
                .orElse(POSITIONAL_KEYS.getOrDefault(verb, isDiskFault ? "servers" : "target"));
    }

    private static String describeMissingArgument(String verb) {
        return switch (verb) {
            case "advance", "wait" -> "a duration, as in '" + verb + " 5s'";
            case "budget" -> "a value, as in 'budget unrestricted'";
            case "cut gateway" -> "two clusters, as in 'cut gateway c1 c2'";
            case "partition" -> "groups or a layout, as in 'partition n1 n2 --from n3' or 'partition halves'";
            case "drop" -> "a message type, as in 'drop heartbeat --from n1'";
            case "slow" -> "a link or server, as in 'slow n1 -> n3 --latency 200ms'";
            case "add workload" -> "a workload, as in 'add workload {publish: {to: orders.new}}'";
            case "add stream",
                    "update stream",
                    "delete stream",
                    "purge",
                    "delete message",
                    "scale",
                    "move",
                    "remove peer",
                    "transfer leadership",
                    "add consumer",
                    "update consumer" -> "a stream, as in '" + verb + " ORDERS'";
            case "delete consumer", "fetch", "ack" -> "a consumer, as in '" + verb + " ORDERS > WORK'";
            case "publish", "request" -> "a subject, as in '" + verb + " orders.new --payload hello'";
            default -> "a target, as in '" + verb + " n1'";
        };
    }

    private YamlNode parsePartition(List<YamlNode> groups, int from, int to, Map<String, YamlNode> actionKeys) {
        YamlNode layout = line.list(groups, from, to);
        if (actionKeys.isEmpty()) {
            return layout;
        }
        Map<String, YamlNode> fields = new LinkedHashMap<>();
        fields.put("groups", layout);
        fields.putAll(actionKeys);
        return line.map(fields);
    }

    private YamlNode parseValue(String verb, String key, int from, int to) {
        int start = skipWhitespace(from);
        if (key.equals("groups") && text.substring(start, to).contains("|")) {
            List<YamlNode> groups = new ArrayList<>();
            for (int position = start; position <= to; position = indexOfGroupSeparator(position, to) + 1) {
                groups.add(parseServers(position, indexOfGroupSeparator(position, to)));
            }
            return line.list(groups, start, to);
        }
        if (verb.equals("cut gateway") && key.equals("target") || key.equals("messages")) {
            return parseList(start, to);
        }
        boolean takesServers =
                List.of("target", "servers", "groups", "from", "to", "via").contains(key) && !verb.equals("heal");
        return takesServers ? parseServers(start, to) : line.value(start, to);
    }

    private int indexOfGroupSeparator(int from, int to) {
        int bar = text.indexOf('|', from);
        return bar < 0 || bar > to ? to : bar;
    }

    /** Parses a selector or a list of server names, such as {@code n1 n2} or {@code n1, n2}. */
    private YamlNode parseServers(int from, int to) {
        String argument = text.substring(from, to).strip();
        boolean isNameList = argument.matches("\\S+?(\\s*,\\s*|\\s+)\\S.*")
                && !isSelector(argument)
                && List.of(argument.split("[\\s,]+")).stream().allMatch(NameParser::isServerName);
        return isNameList ? parseList(from, to) : line.value(from, to);
    }

    private static boolean isSelector(String argument) {
        try {
            SelectorParser.parse(argument);
            return true;
        } catch (SyntaxException e) {
            return SelectorParser.exampleStartingWith(argument.split("\\s", 2)[0])
                    .isPresent();
        }
    }

    private YamlNode parseList(int from, int to) {
        if (skipWhitespace(from) < to && text.charAt(skipWhitespace(from)) == '[') {
            return line.value(from, to);
        }
        List<YamlNode> words = new ArrayList<>();
        Matcher word = Pattern.compile("[^\\s,]+").matcher(text).region(from, to);
        while (word.find()) {
            words.add(line.text(word.start(), word.end()));
        }
        return line.list(words, from, to);
    }
}
