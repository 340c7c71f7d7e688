package wavetank.sim.natscli.format;

import java.util.Optional;

/**
 * The version of the {@code nats} CLI whose output is reproduced. {@link #DOCS} and {@link #CLASSIC} are called the
 * ASCII styles; all but {@link #MODERN} are called the older styles.
 */
public enum CliStyle {
    /** The samples in the NATS documentation: hand-trimmed output of development builds from early 2021. */
    DOCS("docs"),
    /** natscli 0.0.22 and 0.0.23: ASCII tables. */
    CLASSIC("classic"),
    /** natscli 0.0.24 to v0.0.35: the same tables with rounded borders. */
    CLASSIC_UTF8("classic-utf8"),
    /** natscli v0.4.0. */
    MODERN("modern");

    private final String optionName;

    CliStyle(String optionName) {
        this.optionName = optionName;
    }

    /** Returns the value of {@code --style} that selects this style. */
    public String optionName() {
        return optionName;
    }

    /** Returns the style for a value of {@code --style}. */
    public static Optional<CliStyle> forName(String optionName) {
        for (CliStyle style : values()) {
            if (style.optionName.equals(optionName)) {
                return Optional.of(style);
            }
        }
        return Optional.empty();
    }

    public boolean isModern() {
        return this == MODERN;
    }

    /** Returns whether this is one of the 2021 versions, which draw tables with ASCII characters. */
    public boolean isAscii() {
        return this == DOCS || this == CLASSIC;
    }
}
