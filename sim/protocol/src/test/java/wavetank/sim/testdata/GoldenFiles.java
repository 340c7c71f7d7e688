package wavetank.sim.testdata;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loader of the golden files in {@code sim/testdata}, which is on the test class path. Identical content is stored
 * once; {@code aliases.tsv} maps the other names to the stored file. Paths are relative to {@code sim/testdata}.
 */
public final class GoldenFiles {
    private static final SortedMap<String, String> ALIASES = loadAliases();

    private GoldenFiles() {}

    /** Returns the path of the stored file for each alias. */
    public static SortedMap<String, String> aliases() {
        return ALIASES;
    }

    /** Returns whether the path is a stored file or an alias. */
    public static boolean exists(String path) {
        return GoldenFiles.class.getResource("/" + ALIASES.getOrDefault(path, path)) != null;
    }

    /**
     * Reads a stored file or an alias as UTF-8.
     *
     * @throws IllegalArgumentException if it does not exist
     */
    public static String read(String path) {
        return readStored(ALIASES.getOrDefault(path, path));
    }

    private static String readStored(String path) {
        try (InputStream in = GoldenFiles.class.getResourceAsStream("/" + path)) {
            if (in == null) {
                throw new IllegalArgumentException("no golden file " + path);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SortedMap<String, String> loadAliases() {
        SortedMap<String, String> aliases = new TreeMap<>();
        readStored("aliases.tsv")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t", 2))
                .forEach(fields -> aliases.put(fields[0], fields[1]));
        return Collections.unmodifiableSortedMap(aliases);
    }
}
