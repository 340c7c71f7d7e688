package wavetank.sim.natscli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A minimal terminal emulator with unlimited width and height that ignores colors. */
public final class ScreenEmulator {
    private static final Pattern CONTROL_SEQUENCE = Pattern.compile("\u001b(?:\\[\\??([0-9;]*)([A-Za-z])|([78]))");

    private static final int TAB_WIDTH = 8;

    private final List<StringBuilder> rows = new ArrayList<>();
    private int row;
    private int column;
    private int savedRow;
    private int savedColumn;

    /** Returns the screen after the given output, without trailing spaces or trailing blank rows. */
    public static String render(String output) {
        ScreenEmulator screen = new ScreenEmulator();
        screen.feed(output);
        return screen.text();
    }

    private void feed(String output) {
        Matcher sequence = CONTROL_SEQUENCE.matcher(output);
        int index = 0;
        while (index < output.length()) {
            if (output.charAt(index) == '\u001b' && sequence.find(index) && sequence.start() == index) {
                applyControlSequence(sequence);
                index = sequence.end();
            } else {
                put(output.charAt(index++));
            }
        }
    }

    private void put(char c) {
        if (c == '\r') {
            column = 0;
        } else if (c == '\n') {
            row++;
            column = 0;
        } else if (c == '\t') {
            column += TAB_WIDTH - column % TAB_WIDTH;
        } else {
            StringBuilder line = paddedLine(column);
            if (line.length() == column) {
                line.append(c);
            } else {
                line.setCharAt(column, c);
            }
            column++;
        }
    }

    /** Returns the cursor's row, padded to at least the given length. */
    private StringBuilder paddedLine(int length) {
        while (rows.size() <= row) {
            rows.add(new StringBuilder());
        }
        StringBuilder line = rows.get(row);
        while (line.length() < length) {
            line.append(' ');
        }
        return line;
    }

    private void applyControlSequence(Matcher sequence) {
        if (sequence.group(3) != null) {
            saveOrRestore(sequence.group(3).equals("7"));
            return;
        }
        String numbers = sequence.group(1);
        int n = numbers.matches("\\d+") ? Integer.parseInt(numbers) : 0;
        switch (sequence.group(2)) {
            case "A" -> row = Math.max(0, row - Math.max(1, n));
            case "B" -> row += Math.max(1, n);
            case "C" -> column += Math.max(1, n);
            case "D" -> column = Math.max(0, column - Math.max(1, n));
            case "G" -> column = Math.max(0, n - 1);
            case "K" ->
                paddedLine(0)
                        .setLength(n == 2 ? 0 : Math.min(column, paddedLine(0).length()));
            case "f" -> {} // the CLI uses it only to measure the screen, and then restores the cursor
            case "h", "l", "m", "n" -> {}
            default ->
                throw new AssertionError("unknown sequence " + sequence.group().substring(1));
        }
    }

    private void saveOrRestore(boolean save) {
        if (save) {
            savedRow = row;
            savedColumn = column;
        } else {
            row = savedRow;
            column = savedColumn;
        }
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        rows.forEach(line -> text.append(line.toString().stripTrailing()).append('\n'));
        return text.toString().stripTrailing();
    }
}
