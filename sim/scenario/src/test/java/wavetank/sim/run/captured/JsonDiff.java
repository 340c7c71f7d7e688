package wavetank.sim.run.captured;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares two JSON responses field by field, masking IDs, times, durations and counters that depend on earlier
 * activity.
 *
 * <p>For {@link #fieldCount()}, each leaf value counts as one field, and so does the key order of each object. Servers,
 * streams and consumers in an array are matched by name.
 */
public final class JsonDiff {
    private static final String ANY_NUMBER = "<N>";
    private static final Pattern ID = Pattern.compile("N[A-Z2-7]{55}|<SERVER_ID:\\w+>|(?<=^\")\\w{22}(?=\"$)");
    private static final Pattern RAFT_GROUP_NAME = Pattern.compile("([SC])-R(\\d)([FM])-(?:\\w{8}|<RND8>)");
    private static final Pattern TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z|<TIME>");
    private static final String ZERO_TIME = "0001-01-01T00:00:00Z";

    /** Timing-dependent fields that are compared only as zero or non-zero. */
    private static final Set<String> ZERO_OR_NONZERO_FIELDS = Set.of("active", "lag");

    /** Fields whose value is ignored: memory, load and traffic of real processes, and cumulative counters. */
    private static final Set<String> IGNORED_COUNTERS = Set.of(
            "server.seq",
            "api.total",
            "api.errors",
            "snapshot.pending_entries",
            "snapshot.pending_size",
            "snapshot.last_duration",
            "routes.rid",
            "routes.pending",
            "gateways.gwid",
            "statsz.mem",
            "statsz.cores",
            "statsz.cpu",
            "statsz.gomaxprocs",
            "statsz.connections",
            "statsz.total_connections",
            "statsz.subscriptions",
            "sent.msgs",
            "sent.bytes",
            "sent_to_clients.msgs",
            "sent_to_clients.bytes",
            "received.msgs",
            "received.bytes",
            "received_from_clients.msgs",
            "received_from_clients.bytes");

    /** Field names whose value is ignored at any path: traffic and log counters, process statistics and ports. */
    private static final Pattern MEASUREMENT_FIELD = Pattern.compile(
            "(in|out)(_client)?_(msgs|bytes)|mem|cpu|cores|gomaxprocs|port|http_port|cluster_port|cid|rid|rtt|subscriptions|total_connections"
                    + "|committed|applied|pindex|term|pterm|last_replicated_index|cache_hit_rate|pending_size"
                    + "|inbound_connections|n\\d-c\\d|num_(subscriptions|removes|matches|inserts|cache)|(max|avg)_fanout");

    /**
     * Matches the paths of arrays whose order is arbitrary, because the server builds them by iterating over a hash
     * map.
     */
    private static final Pattern UNORDERED_ARRAY_PATH = Pattern.compile("\\.(accounts|missing)$");

    private static final Pattern WAL_FIELD_PATH = Pattern.compile(".*\\.wal\\.\\w+");
    private static final Pattern DURATION = Pattern.compile("\"(\\d+(\\.\\d+)?(h|ms|m|µs|ns|s))+\"");
    private static final Pattern ADDRESS = Pattern.compile("[\\w.-]+:\\d{4,5}");
    private static final Pattern DIGEST = Pattern.compile("sha256:\\w{64}");
    private static final Pattern INBOX = Pattern.compile("_INBOX\\.\\w{22}(\\.\\w{8})?");

    private final List<String> differences = new ArrayList<>();
    private int fieldCount;

    /** Returns the differences found, each with its path, expected value and actual value. */
    public List<String> differences() {
        return differences;
    }

    /** Returns the number of fields compared. */
    public int fieldCount() {
        return fieldCount;
    }

    /** Compares two values. {@code path} is the prefix for the paths of their differences. */
    public void compare(String path, JsonNode expected, JsonNode actual) {
        if (expected.isObject() && actual.isObject()) {
            compareObjects(path, expected, actual);
        } else if (expected.isArray() && actual.isArray()) {
            compareArrays(path, expected, actual);
        } else if (expected.isContainer() || actual.isContainer()) {
            recordMissing(path, expected);
            recordUnexpected(path, actual);
        } else {
            compareLeaf(path, expected, actual);
        }
    }

    /** Replaces random Raft group names with names derived from the group's kind and members. */
    private static JsonNode withNormalizedGroupNames(JsonNode object) {
        if (object.propertyNames().stream()
                .noneMatch(key -> RAFT_GROUP_NAME.matcher(key).matches())) {
            return object;
        }
        Map<String, JsonNode> groups = new TreeMap<>();
        for (String key : object.propertyNames()) {
            JsonNode group = object.get(key);
            Set<String> members = new TreeSet<>(group.path("peers").propertyNames());
            members.add(group.path("id").asString(""));
            String name = RAFT_GROUP_NAME.matcher(key).replaceAll("$1-R$2$3-<group>") + " of " + members;
            for (int i = 2; groups.putIfAbsent(name, group) != null; i++) {
                name = name.replaceAll(" #\\d+$", "") + " #" + i;
            }
        }
        ObjectNode named = JsonNodeFactory.instance.objectNode();
        groups.forEach(named::set);
        return named;
    }

    private void compareObjects(String path, JsonNode captured, JsonNode simulated) {
        JsonNode expected = withNormalizedGroupNames(captured);
        JsonNode actual = withNormalizedGroupNames(simulated);
        for (String key : expected.propertyNames()) {
            String childPath = path + "." + key;
            JsonNode other = actual.get(key);
            if (other == null) {
                recordMissing(childPath, expected.get(key));
            } else {
                compare(childPath, expected.get(key), other);
            }
        }
        for (String key : actual.propertyNames()) {
            if (!expected.has(key)) {
                recordUnexpected(path + "." + key, actual.get(key));
            }
        }
        compareField(path + " order", commonKeys(expected, actual), commonKeys(actual, expected));
    }

    private static String commonKeys(JsonNode object, JsonNode other) {
        Set<String> keys = new LinkedHashSet<>(object.propertyNames());
        keys.removeIf(key -> !other.has(key));
        return keys.toString();
    }

    private void compareArrays(String path, JsonNode expected, JsonNode actual) {
        boolean anyOrder = UNORDERED_ARRAY_PATH.matcher(path).find();
        Map<String, JsonNode> expectedByName = byName(anyOrder ? sorted(expected) : expected);
        Map<String, JsonNode> actualByName = byName(anyOrder ? sorted(actual) : actual);
        for (Map.Entry<String, JsonNode> element : expectedByName.entrySet()) {
            String childPath = path + "[" + element.getKey() + "]";
            JsonNode other = actualByName.get(element.getKey());
            if (other == null) {
                recordMissing(childPath, element.getValue());
            } else {
                compare(childPath, element.getValue(), other);
            }
        }
        for (Map.Entry<String, JsonNode> element : actualByName.entrySet()) {
            if (!expectedByName.containsKey(element.getKey())) {
                recordUnexpected(path + "[" + element.getKey() + "]", element.getValue());
            }
        }
    }

    private static List<JsonNode> sorted(JsonNode names) {
        List<JsonNode> sorted = new ArrayList<>();
        names.forEach(sorted::add);
        sorted.sort(Comparator.comparing(JsonNode::toString));
        return sorted;
    }

    private static Map<String, JsonNode> byName(Iterable<JsonNode> array) {
        Map<String, JsonNode> named = new LinkedHashMap<>();
        for (JsonNode element : array) {
            String name = element.isObject() ? name(element) : String.valueOf(named.size());
            String key = name;
            for (int i = 2; named.containsKey(key); i++) {
                key = name + " " + i;
            }
            named.put(key, element);
        }
        return named;
    }

    private static String name(JsonNode object) {
        for (JsonNode candidate : List.of(
                object.path("name"),
                object.path("server").path("name"),
                object.path("config").path("name"),
                object.path("remote_name"),
                object.path("local_subject"))) {
            if (candidate.isString()) {
                return candidate.asString();
            }
        }
        return "";
    }

    private void compareLeaf(String path, JsonNode expected, JsonNode actual) {
        if (expected.equals(actual)) {
            fieldCount++;
            return;
        }
        String[] pathSegments = path.split("\\.", -1);
        String key = pathSegments[pathSegments.length - 1];
        String parentAndKey = pathSegments.length < 2
                ? key
                : pathSegments[pathSegments.length - 2].replaceAll("\\[.*", "") + "." + key;
        boolean isMeasurement = MEASUREMENT_FIELD.matcher(key).matches()
                || WAL_FIELD_PATH.matcher(path).matches();
        if (isMeasurement
                || IGNORED_COUNTERS.contains(parentAndKey)
                || expected.asString("").equals(ANY_NUMBER)) {
            compareField(path, describeType(expected), describeType(actual));
        } else if (ZERO_OR_NONZERO_FIELDS.contains(key)) {
            compareField(path, zeroOrNonZero(expected), zeroOrNonZero(actual));
        } else {
            compareField(path, masked(expected), masked(actual));
        }
    }

    private static String describeType(JsonNode value) {
        if (TIME.matcher(value.asString("")).matches()) {
            return "a time";
        }
        if (DURATION.matcher(value.toString()).matches()) {
            return "a duration";
        }
        return value.isNumber() || value.asString("").equals(ANY_NUMBER) ? "a number" : value.toString();
    }

    private static String zeroOrNonZero(JsonNode value) {
        return value.isNumber() ? value.asLong() == 0 ? "0" : "not 0" : value.toString();
    }

    private static String masked(JsonNode value) {
        String text = value.toString();
        if (!value.isString() || value.asString().equals(ZERO_TIME)) {
            return text;
        }
        text = DIGEST.matcher(text).replaceAll("<digest>");
        text = INBOX.matcher(text).replaceAll("<inbox>");
        text = DURATION.matcher(text).replaceAll("<duration>");
        text = ADDRESS.matcher(text).replaceAll("<address>");
        text = TIME.matcher(text).replaceAll("<time>");
        text = RAFT_GROUP_NAME.matcher(text).replaceAll("$1-R$2$3-<group>");
        return ID.matcher(text).replaceAll("<id>");
    }

    private void compareField(String path, String expected, String actual) {
        fieldCount++;
        if (!expected.equals(actual)) {
            differences.add(path + ": " + expected + " but got " + actual);
        }
    }

    /** Records every field of a captured value as missing. */
    public void recordMissing(String path, JsonNode expected) {
        recordLeaves(path, expected, " but got nothing");
    }

    private void recordUnexpected(String path, JsonNode actual) {
        recordLeaves(path, actual, " was not captured");
    }

    private void recordLeaves(String path, JsonNode node, String problem) {
        if (node.isObject() && !node.isEmpty()) {
            node.propertyNames().forEach(key -> recordLeaves(path + "." + key, node.get(key), problem));
        } else if (node.isArray() && !node.isEmpty()) {
            byName(node).forEach((name, element) -> recordLeaves(path + "[" + name + "]", element, problem));
        } else {
            fieldCount++;
            String text = node.toString();
            differences.add(path + ": " + (text.length() > 100 ? text.substring(0, 100) + "..." : text) + problem);
        }
    }

    /** Compares a value that is not a JSON field, such as whether a response arrived. */
    public void compareValue(String path, String expected, String actual) {
        compareField(path, expected, actual);
    }
}
