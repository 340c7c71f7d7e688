package wavetank.sim.natscli.format;

import java.util.Locale;
import java.util.Optional;

/** Look of boxes on a terminal: option {@code --colors} of the tool. */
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

    /** The scheme that {@code --colors} or {@code NATS_COLOR} names. */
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

    /** Which of the terminal's eight colours it is, as a digit; empty where it is none. */
    public String colorDigit() {
        return sgr == 0 ? "" : Integer.toString(sgr - SGR_FIRST_COLOR);
    }

    /** The text in the scheme's colour; unchanged where the scheme has none. */
    String colorize(String text) {
        return sgr == 0 ? text : "\u001b[" + sgr + "m" + text + "\u001b[0m";
    }
}
