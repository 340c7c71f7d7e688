package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares JSON trees, including field order, and counts the matches. */
final class JsonTreeComparison {
    private final List<String> differences = new ArrayList<>();
    private int comparedCount;
    private int equalCount;

    /** Returns the number of fields and elements compared. */
    int comparedCount() {
        return comparedCount;
    }

    int equalCount() {
        return equalCount;
    }

    /** Returns one line per difference: path, expected value and actual value. */
    List<String> differences() {
        return differences;
    }

    void compare(String path, JsonNode expected, JsonNode actual) {
        if (expected.isObject() && actual.isObject()) {
            compareObjects(path, expected, actual);
        } else if (expected.isArray() && actual.isArray()) {
            for (int i = 0; i < Math.max(expected.size(), actual.size()); i++) {
                compare(path + "[" + i + "]", expected.path(i), actual.path(i));
            }
        } else {
            recordResult(expected.equals(actual), path + ": " + expected + " became " + actual);
        }
    }

    private void compareObjects(String path, JsonNode expected, JsonNode actual) {
        List<String> expectedNames = List.copyOf(expected.propertyNames());
        List<String> actualNames = List.copyOf(actual.propertyNames());
        recordResult(expectedNames.equals(actualNames), path + ": fields " + expectedNames + " became " + actualNames);
        Stream.concat(expectedNames.stream(), actualNames.stream())
                .distinct()
                .forEach(name -> compare(path + "." + name, expected.path(name), actual.path(name)));
    }

    private void recordResult(boolean same, String difference) {
        comparedCount++;
        if (same) {
            equalCount++;
        } else {
            differences.add(difference);
        }
    }
}
