package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares JSON trees, including field order, and counts the matches. */
final class JsonTreeComparison {
    private final List<String> differences = new ArrayList<>();
    private int compared;
    private int equal;

    /** Returns the number of fields and elements compared. */
    int compared() {
        return compared;
    }

    int equal() {
        return equal;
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
            count(expected.equals(actual), path + ": " + expected + " became " + actual);
        }
    }

    private void compareObjects(String path, JsonNode expected, JsonNode actual) {
        List<String> names = List.copyOf(expected.propertyNames());
        List<String> found = List.copyOf(actual.propertyNames());
        count(names.equals(found), path + ": fields " + names + " became " + found);
        Stream.concat(names.stream(), found.stream())
                .distinct()
                .forEach(name -> compare(path + "." + name, expected.path(name), actual.path(name)));
    }

    private void count(boolean same, String difference) {
        compared++;
        if (same) {
            equal++;
        } else {
            differences.add(difference);
        }
    }
}
