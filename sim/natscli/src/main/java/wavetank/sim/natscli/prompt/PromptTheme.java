package wavetank.sim.natscli.prompt;

import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ColorScheme;

/**
 * The icon and colors of prompts, which differ between CLI versions. Colors are ANSI SGR parameters.
 *
 * @param icon prefix of a question, without the trailing space
 * @param reset SGR parameters that precede each color; newer CLI versions reset the attributes first
 * @param iconColor SGR parameters of the icon
 * @param focusColor SGR parameters of the focused option
 */
public record PromptTheme(String icon, String reset, String iconColor, String focusColor) {
    private static final String QUESTION = "?";
    private static final String BRIGHT = "1;9";
    private static final String BRIGHT_GREEN = "1;92";
    private static final String BRIGHT_CYAN = "1;36";
    private static final String WHITE = "37";

    /** The theme of natscli v0.4.0 without a color scheme. */
    public static final PromptTheme MODERN = new PromptTheme(QUESTION, "0;", WHITE, WHITE);

    /**
     * Returns the theme for a style and color scheme.
     *
     * @param context name of the selected configuration context, which v0.4.0 shows in the icon; empty for none
     */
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

    /** Colors a hint, a help text or an accepted answer. */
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
