package wavetank.sim.natscli.prompt;

import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColorScheme;

/**
 * How questions are painted: the colours of survey v2, which each generation of the tool uses in its own way.
 *
 * @param icon what stands before a question, without the blank after it
 * @param reset what each colour begins with: newer libraries reset before they paint
 * @param iconColor SGR numbers of the icon
 * @param focusColor SGR numbers of the option that has the focus
 */
public record PromptTheme(String icon, String reset, String iconColor, String focusColor) {
    private static final String QUESTION = "?";
    private static final String BRIGHT = "1;9";
    private static final String BRIGHT_GREEN = "1;92";
    private static final String BRIGHT_CYAN = "1;36";
    private static final String WHITE = "37";

    /** natscli v0.4.0 without a colour scheme. */
    public static final PromptTheme MODERN = new PromptTheme(QUESTION, "0;", WHITE, WHITE);

    /** @param context the chosen configuration context, which the current tool names; empty: none */
    public static PromptTheme of(CliStyle style, ColorScheme scheme, String context) {
        if (style != CliStyle.MODERN) {
            String reset = style == CliStyle.CLASSIC_UTF8 ? "0;" : "";
            return new PromptTheme(QUESTION, reset, BRIGHT_GREEN, BRIGHT_CYAN);
        }
        String color = scheme.colorDigit().isEmpty() ? WHITE : BRIGHT + scheme.colorDigit();
        return new PromptTheme(context.isEmpty() ? QUESTION : "[" + context + "] " + QUESTION, "0;", color, color);
    }

    public String questionIcon() {
        return colorize(iconColor, icon + " ");
    }

    public String message(String text) {
        return colorize("1;99", text);
    }

    /** Hints, help and what was answered. */
    public String hint(String text) {
        return colorize("36", text);
    }

    public String defaultValue(String text) {
        return colorize(WHITE, text);
    }

    public String option(String text, boolean focused) {
        return focused ? colorize(focusColor, "> " + text) : colorize("39", "  " + text);
    }

    public String error(String text) {
        return colorize("31", text);
    }

    private String colorize(String sgr, String text) {
        return "\u001b[" + reset + sgr + "m" + text + "\u001b[0m";
    }
}
