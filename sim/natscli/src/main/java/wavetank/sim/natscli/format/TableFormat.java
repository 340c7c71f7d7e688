package wavetank.sim.natscli.format;

import java.util.Locale;

/** The table formats of the modern style, selected by {@code NATS_TABLE_FORMAT} or {@code LLMFORMAT=1}. */
public enum TableFormat {
    BOXES,
    /** Markdown for tables only. */
    MARKDOWN,
    /** Markdown for tables and for blocks of labeled values. */
    LLM,
    CSV,
    TSV;

    /** Returns the format for a value of {@code NATS_TABLE_FORMAT}; {@link #BOXES} if the value is unknown. */
    public static TableFormat forName(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "md", "markdown" -> MARKDOWN;
            case "csv" -> CSV;
            case "tsv" -> TSV;
            default -> BOXES;
        };
    }
}
