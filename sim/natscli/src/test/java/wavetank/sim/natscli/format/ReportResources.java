package wavetank.sim.natscli.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Loader of the renderer tests' resources. */
public final class ReportResources {
    private ReportResources() {}

    public static String read(String name) {
        try (InputStream in =
                ReportResources.class.getResourceAsStream(name.startsWith("/") ? name : "/reports/" + name)) {
            if (in == null) {
                throw new IllegalArgumentException("no resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
