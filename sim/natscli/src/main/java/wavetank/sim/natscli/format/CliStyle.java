package wavetank.sim.natscli.format;

import java.util.Optional;

/** A generation of the {@code nats} tool, as far as its texts are concerned. */
public enum CliStyle {
    /** What the NATS documentation shows: development snapshots of early 2021, hand-trimmed. */
    DOCS("docs"),
    /** natscli 0.0.22 and 0.0.23: ASCII tables. */
    CLASSIC("classic"),
    /** natscli 0.0.24 to v0.0.35: the same tables in rounded boxes. */
    CLASSIC_UTF8("classic-utf8"),
    /** natscli v0.4.0. */
    MODERN("modern");

    private final String optionName;

    CliStyle(String optionName) {
        this.optionName = optionName;
    }

    /** The name that {@code --style} takes. */
    public String optionName() {
        return optionName;
    }

    /** The style of that option name. */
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

    /** Draws with {@code +-|} and prints what the first generation prints. */
    public boolean isAscii() {
        return this == DOCS || this == CLASSIC;
    }
}
