package wavetank.sim.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Timing samples from real clusters (nats-server v2.14.5, default options, loopback), with one CSV resource per series.
 */
final class RealSamples {
    private RealSamples() {}

    /**
     * Reads one column, in ms, from all the files. Empty cells are skipped.
     *
     * @param rowKey the required value of the first column, or empty to read all rows
     */
    static Quantiles read(List<String> files, String column, String rowKey) {
        return new Quantiles(files.stream()
                .flatMapToDouble(file -> values(file, column, rowKey))
                .toArray());
    }

    private static DoubleStream values(String file, String column, String rowKey) {
        List<String> lines = readResource(file + ".csv").lines().toList();
        int columnIndex = List.of(lines.get(0).split(",", -1)).indexOf(column);
        if (columnIndex < 0) {
            throw new AssertionError("no column " + column + " in " + file);
        }
        return lines.stream()
                .skip(1)
                .map(line -> List.of(line.split(",", -1)))
                .filter(fields -> rowKey.isEmpty() || fields.get(0).equals(rowKey))
                .map(fields -> fields.get(columnIndex))
                .filter(field -> !field.isEmpty())
                .mapToDouble(Double::parseDouble);
    }

    private static String readResource(String name) {
        try (InputStream in = RealSamples.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new AssertionError("missing resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
