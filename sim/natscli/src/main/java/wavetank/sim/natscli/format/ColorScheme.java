package wavetank.sim.natscli.format;

import java.util.Locale;
import java.util.Optional;

/** The table color schemes of the CLI's {@code --colors} flag. */
public enum ColorScheme {
    ROUNDED(0),
    BLUE(34),
    CYAN(36),
    DOUBLE(0),
    GREEN(32),
    MAGENTA(35),
    RED(31),
    YELLOW(33);

    private static final int SGR_FIRST_COLOR = 30;

    private final int sgr;

    ColorScheme(int sgr) {
        this.sgr = sgr;
    }

    /** Returns the scheme for a value of {@code --colors} or {@code NATS_COLOR}. */
    public static Optional<ColorScheme> forName(String name) {
        for (ColorScheme scheme : values()) {
            if (scheme.optionName().equals(name)) {
                return Optional.of(scheme);
            }
        }
        return Optional.empty();
    }

    public String optionName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the ANSI color number (0 to 7) as a string, or an empty string if the scheme has no color. */
    public String colorDigit() {
        return sgr == 0 ? "" : Integer.toString(sgr - SGR_FIRST_COLOR);
    }

    /** Wraps the text in the scheme's color, if it has one. */
    String colorize(String text) {
        return sgr == 0 ? text : "\u001b[" + sgr + "m" + text + "\u001b[0m";
    }
}
