package wavetank.sim.natscli.format;

import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * Output settings for rendering a report.
 *
 * @param zone local time zone
 * @param terminalWidth terminal columns; 0 if stdout is not a terminal
 * @param color whether to write color escape sequences
 * @param scheme color scheme of borders, applied only on terminals
 * @param format table format (modern style only)
 */
public record ReportContext(
        CliStyle style, ZoneId zone, int terminalWidth, boolean color, ColorScheme scheme, TableFormat format) {

    /** Returns the settings for output to a pipe or file, in UTC. */
    public static ReportContext of(CliStyle style) {
        return new ReportContext(style, ZoneOffset.UTC, 0, false, ColorScheme.ROUNDED, TableFormat.BOXES);
    }

    public ReportContext withZone(ZoneId zone) {
        return new ReportContext(style, zone, terminalWidth, color, scheme, format);
    }

    /** Returns a copy for a terminal of the given width. */
    public ReportContext onTerminal(int width, boolean color) {
        return new ReportContext(style, zone, width, color, scheme, format);
    }

    public ReportContext with(ColorScheme scheme) {
        return new ReportContext(style, zone, terminalWidth, color, scheme, format);
    }

    public ReportContext with(TableFormat format) {
        return new ReportContext(style, zone, terminalWidth, color, scheme, format);
    }

    /** Returns a copy with the modern style, for reports that only natscli v0.4.0 has. */
    public ReportContext withModernStyle() {
        return new ReportContext(CliStyle.MODERN, zone, terminalWidth, color, scheme, format);
    }

    boolean isTerminal() {
        return terminalWidth > 0;
    }
}
