package wavetank.sim.natscli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import wavetank.sim.natscli.args.ParseResult;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.format.CliStyle;

/** Selector of the help page for each CLI style. */
final class VersionedHelp {
    private static final List<String> REQUEST_JETSTREAM = List.of("server", "request", "jetstream");

    private VersionedHelp() {}

    /**
     * Returns the page of an older CLI version if it is bundled (only for {@code server request jetstream}), otherwise
     * the v0.4.0 page.
     */
    static String pageFor(ParseResult.Help<CliAction> help, CliStyle style) {
        if (style != CliStyle.MODERN && help.path().equals(REQUEST_JETSTREAM)) {
            return readResource("request-jetstream-help-" + version(style) + ".txt");
        }
        return help.page();
    }

    /**
     * Returns the resource suffix of a style. The {@code docs} page is the one in the NATS documentation (natscli
     * 0.0.24 to 0.0.28). It and the 0.0.22 page were printed on a wide terminal.
     */
    private static String version(CliStyle style) {
        return switch (style) {
            case DOCS -> "docs";
            case CLASSIC -> "0.0.22";
            case CLASSIC_UTF8, MODERN -> "v0.0.35";
        };
    }

    private static String readResource(String name) {
        try (InputStream in = VersionedHelp.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new AssertionError("missing resource " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
