package wavetank.sim.shell;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import wavetank.sim.natscli.prompt.PromptTheme;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Interactive prompter that looks like the prompts of the {@code nats} CLI, which uses the Go library {@code survey}:
 * line editing, arrow keys for selection, and a final line that shows the answer. Ctrl-C aborts the prompt.
 */
public final class TerminalPrompter implements Prompter {
    private static final Pattern SGR_SEQUENCE = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final String ERASE_LINE = "\u001b[0G\u001b[2K";
    private static final String LINE_UP = "\u001b[1A";

    private static final int INTERRUPT = 3;
    private static final int END_OF_INPUT = 4;
    private static final int BACKSPACE = 8;
    private static final int DELETE = 127;
    private static final int ESCAPE = 27;
    private static final int UP = -10;
    private static final int DOWN = -11;
    private static final int RESERVED_ROWS = 4;
    private static final int DEFAULT_HEIGHT = 40;

    private final Terminal terminal;
    private final boolean color;
    private PromptTheme theme = PromptTheme.MODERN;

    /**
     * Creates a prompter.
     *
     * @param color whether to write color escape sequences
     */
    public TerminalPrompter(Terminal terminal, boolean color) {
        this.terminal = terminal;
        this.color = color;
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public void setTheme(PromptTheme newTheme) {
        theme = newTheme;
    }

    /** Displays one prompt and reads the user's reply. */
    private interface Interaction<T> {
        T run() throws AbortedException;
    }

    /**
     * Runs a prompt in raw mode, entered before the prompt is drawn so that the terminal never echoes a key. Signals
     * are disabled, so Ctrl-C arrives as a key instead of ending the process.
     */
    private <T> T inRawMode(Interaction<T> interaction) throws AbortedException {
        Attributes savedAttributes = terminal.enterRawMode();
        try {
            Attributes attributes = terminal.getAttributes();
            attributes.setLocalFlag(Attributes.LocalFlag.ISIG, false);
            terminal.setAttributes(attributes);
            return interaction.run();
        } finally {
            terminal.setAttributes(savedAttributes);
        }
    }

    @Override
    public String input(Input question) throws AbortedException {
        return inRawMode(() -> promptInput(question));
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        return inRawMode(() -> promptConfirm(question));
    }

    @Override
    public String select(Select question) throws AbortedException {
        return inRawMode(() -> promptSelect(question));
    }

    /** Reads a line, including its line feed. Returns an empty string if the user presses Ctrl-C or Ctrl-D. */
    @Override
    public String readLine() {
        try {
            return inRawMode(this::readRawLine);
        } catch (AbortedException e) {
            return "";
        }
    }

    private String readRawLine() throws AbortedException {
        StringBuilder typed = new StringBuilder();
        while (true) {
            int key = readKey();
            if (isEnter(key)) {
                write("\r\n");
                return typed.append('\n').toString();
            }
            if (key == END_OF_INPUT && typed.length() == 0) {
                return "";
            }
            applyKey(typed, key);
            write(ERASE_LINE + typed);
        }
    }

    private String promptInput(Input question) throws AbortedException {
        while (true) {
            String value = editLine(question);
            if (!value.isEmpty() || !question.required()) {
                printFinalLine(question.message() + " ", value);
                return value;
            }
            write(ERASE_LINE + theme.error("X Sorry, your reply was invalid: Value is required") + "\r\n");
        }
    }

    private String editLine(Input question) throws AbortedException {
        StringBuilder typed = new StringBuilder();
        boolean helpShown = false;
        while (true) {
            write(ERASE_LINE + formatPrompt(question, helpShown) + typed);
            int key = readKey();
            if (isEnter(key)) {
                return typed.length() == 0 ? question.defaultValue() : typed.toString();
            }
            if (key == '?' && typed.length() == 0 && !question.help().isEmpty()) {
                helpShown = showHelp(helpShown, question.help());
            } else {
                applyKey(typed, key);
            }
        }
    }

    private String formatPrompt(Input question, boolean helpShown) {
        return theme.questionIcon()
                + theme.message(question.message() + " ")
                + (question.help().isEmpty() || helpShown ? "" : theme.hint("[? for help]") + " ")
                + (question.defaultValue().isEmpty() ? "" : theme.defaultValue("(" + question.defaultValue() + ") "));
    }

    private boolean showHelp(boolean alreadyShown, String help) {
        if (!alreadyShown) {
            write(ERASE_LINE + theme.hint("? " + help) + "\r\n");
        }
        return true;
    }

    private static void applyKey(StringBuilder typed, int key) {
        if (key == BACKSPACE || key == DELETE) {
            typed.setLength(Math.max(0, typed.length() - 1));
        } else if (key >= ' ') {
            typed.appendCodePoint(key);
        }
    }

    private boolean promptConfirm(Confirm question) throws AbortedException {
        StringBuilder typed = new StringBuilder();
        while (true) {
            write(ERASE_LINE
                    + theme.questionIcon()
                    + theme.message(question.message() + " ")
                    + theme.defaultValue(question.defaultValue() ? "(Y/n) " : "(y/N) ")
                    + typed);
            int key = readKey();
            if (!isEnter(key)) {
                applyKey(typed, key);
                continue;
            }
            String word = typed.toString().toLowerCase(Locale.ROOT);
            boolean yes = word.equals("y") || word.equals("yes");
            if (yes || word.isEmpty() || word.equals("n") || word.equals("no")) {
                boolean value = word.isEmpty() ? question.defaultValue() : yes;
                printFinalLine(question.message() + " ", value ? "Yes" : "No");
                return value;
            }
            write(ERASE_LINE
                    + theme.error("X Sorry, your reply was invalid: \"" + typed
                            + "\" is not a valid answer, please try again.")
                    + "\r\n");
            typed.setLength(0);
        }
    }

    private String promptSelect(Select question) throws AbortedException {
        StringBuilder filter = new StringBuilder();
        List<String> matchingOptions = question.options();
        int focus = Math.max(0, matchingOptions.indexOf(question.defaultOption()));
        boolean helpShown = question.help().isEmpty();
        while (true) {
            int lines = drawSelectPrompt(question.message(), helpShown, filter, matchingOptions, focus);
            int key = readKey(false);
            if (isEnter(key) && !matchingOptions.isEmpty()) {
                erase(lines);
                printFinalLine(question.message(), " " + matchingOptions.get(focus));
                return matchingOptions.get(focus);
            }
            if (key == '?' && !helpShown) {
                erase(lines);
                helpShown = showHelp(false, question.help());
                continue;
            }
            if (key == UP || key == DOWN) {
                int step = key == UP ? -1 : 1;
                focus = matchingOptions.isEmpty() ? 0 : Math.floorMod(focus + step, matchingOptions.size());
            } else if (!isEnter(key)) {
                applyKey(filter, key);
                matchingOptions = filterOptions(question.options(), filter.toString());
                focus = 0;
            }
            erase(lines);
        }
    }

    private static List<String> filterOptions(List<String> options, String filter) {
        String needle = filter.toLowerCase(Locale.ROOT);
        return options.stream()
                .filter(o -> o.toLowerCase(Locale.ROOT).contains(needle))
                .toList();
    }

    /** Draws a select prompt and returns the number of lines written. */
    private int drawSelectPrompt(
            String message, boolean helpShown, StringBuilder filter, List<String> matchingOptions, int focus) {
        String hint = helpShown
                ? "[Use arrows to move, type to filter]"
                : "[Use arrows to move, type to filter, ? for more help]";
        List<String> lines = new ArrayList<>();
        lines.add(theme.questionIcon() + theme.message(message) + (filter.length() == 0 ? "" : " " + filter) + "  "
                + theme.hint(hint));
        int pageSize = Math.max(1, Math.min(matchingOptions.size(), height() - RESERVED_ROWS));
        int first = Math.max(0, Math.min(focus - pageSize / 2, matchingOptions.size() - pageSize));
        for (int i = first; i < Math.min(first + pageSize, matchingOptions.size()); i++) {
            lines.add(theme.option(matchingOptions.get(i), i == focus));
        }
        write(ERASE_LINE + String.join("\r\n", lines) + "\r\n");
        return lines.size();
    }

    private void erase(int lines) {
        write((LINE_UP + ERASE_LINE).repeat(lines));
    }

    private int height() {
        return terminal.getHeight() > 0 ? terminal.getHeight() : DEFAULT_HEIGHT;
    }

    /** Replaces the prompt with the line that shows the answer. */
    private void printFinalLine(String message, String value) {
        write(ERASE_LINE + theme.questionIcon() + theme.message(message) + theme.hint(value) + "\r\n");
    }

    private void write(String text) {
        PrintWriter out = terminal.writer();
        out.print(color ? text : SGR_SEQUENCE.matcher(text).replaceAll(""));
        out.flush();
    }

    // Keyboard input

    private static boolean isEnter(int key) {
        return key == '\r' || key == '\n';
    }

    private int readKey() throws AbortedException {
        return readKey(true);
    }

    /**
     * Reads one key.
     *
     * @param midLine whether the cursor is inside a line, which must be terminated if the prompt is aborted
     */
    private int readKey(boolean midLine) throws AbortedException {
        String lineEnd = midLine ? "\r\n" : "";
        try {
            NonBlockingReader in = terminal.reader();
            int key = in.read();
            if (key == ESCAPE) {
                key = readArrowKey(in);
            }
            if (key == INTERRUPT) {
                write(lineEnd);
                throw new AbortedException("interrupt");
            }
            if (key == END_OF_INPUT || key == NonBlockingReader.EOF) {
                write(lineEnd);
                throw new AbortedException("EOF");
            }
            return key;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the rest of an escape sequence. Returns {@link #UP}, {@link #DOWN}, or 0 for any other sequence. */
    private static int readArrowKey(NonBlockingReader in) throws IOException {
        in.read();
        int code = in.read();
        return code == 'A' ? UP : code == 'B' ? DOWN : 0;
    }
}
