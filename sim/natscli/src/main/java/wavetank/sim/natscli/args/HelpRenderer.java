package wavetank.sim.natscli.args;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Renderer of help pages in the compact layout of fisk, the real CLI's argument parser. */
final class HelpRenderer<A> {
    private static final int INDENT = 2;
    private static final int COLUMN_GAP = 2;
    private static final int MIN_LEFT_COLUMN_LIMIT = 30;
    private static final double LEFT_COLUMN_FRACTION = 0.75 / 2;

    private record Row(String left, String right) {}

    private final CliCommand<A> root;
    private final int width;

    HelpRenderer(CliCommand<A> root, int width) {
        this.root = root;
        this.width = width;
    }

    /**
     * Renders the page of the innermost command.
     *
     * @param withGlobalFlags whether to list the global flags, as {@code --help} does
     */
    String render(ScannedCommandLine<A> line, boolean withGlobalFlags) {
        CliCommand<A> command = line.command();
        String fixedPage = command.helpPage();
        if (fixedPage != null) {
            return fixedPage;
        }
        StringBuilder out = new StringBuilder();
        boolean isRoot = line.path().isEmpty();
        appendIntro(out, line, command);
        if (!isRoot && !line.expectedArguments().isEmpty()) {
            appendTable(out, "Args:", argumentRows(line.expectedArguments()));
        }
        if (!command.subcommands().isEmpty()) {
            appendTable(out, isRoot ? "Commands:" : "Subcommands:", commandRows(line, command));
        }
        if (!isRoot) {
            if (command.flags().stream().anyMatch(f -> !f.hidden())) {
                appendTable(out, "Flags:", flagRows(command.flags()));
            }
            if (!command.aliases().isEmpty()) {
                out.append("Command Aliases: ")
                        .append(String.join(", ", command.aliases()))
                        .append('\n');
            }
            out.append('\n');
        }
        appendFooter(out, line, withGlobalFlags);
        return out.toString();
    }

    private void appendIntro(StringBuilder out, ScannedCommandLine<A> line, CliCommand<A> command) {
        out.append("usage: ").append(root.name());
        String path = pathOf(line.path());
        if (!path.isEmpty()) {
            out.append(' ').append(path);
        }
        if (command.flags().stream().anyMatch(f -> !f.name().equals("help"))) {
            out.append(" [<flags>]");
        }
        for (PositionalArgument argument : command.arguments()) {
            String label = "<" + argument.name() + ">" + (argument.variadic() ? "..." : "");
            out.append(' ').append(argument.required() ? label : "[" + label + "]");
        }
        if (!command.subcommands().isEmpty()) {
            out.append(" <command> [<args> ...]");
        }
        out.append("\n\n");
        appendParagraph(out, command.help());
        if (!command.longHelp().isEmpty()) {
            appendParagraph(out, command.longHelp());
        }
    }

    private void appendParagraph(StringBuilder out, String text) {
        for (String wrapped : GoDocFormatter.format(text, width)) {
            out.append(wrapped).append('\n');
        }
        out.append('\n');
    }

    private void appendFooter(StringBuilder out, ScannedCommandLine<A> line, boolean withGlobalFlags) {
        List<CliFlag> globals = globalFlags(line);
        if (globals.stream().allMatch(CliFlag::hidden)) {
            return;
        }
        if (withGlobalFlags) {
            appendTable(out, "Global Flags:", flagRows(globals));
        } else {
            out.append("Pass --help to see global flags applicable to this command.\n");
        }
    }

    private List<CliFlag> globalFlags(ScannedCommandLine<A> line) {
        if (line.path().isEmpty()) {
            return line.knownFlags();
        }
        List<String> commandFlags =
                line.command().flags().stream().map(CliFlag::name).toList();
        return line.knownFlags().stream()
                .filter(f -> !commandFlags.contains(f.name()))
                .toList();
    }

    private static <A> String pathOf(List<CliCommand<A>> path) {
        return path.stream().map(CliCommand::name).collect(Collectors.joining(" "));
    }

    private List<Row> argumentRows(List<PositionalArgument> arguments) {
        List<Row> rows = new ArrayList<>();
        for (PositionalArgument argument : arguments) {
            String label = argument.placeholder().isEmpty() ? "<" + argument.name() + ">" : argument.placeholder();
            rows.add(new Row(argument.required() ? label : "[" + label + "]", argument.help()));
        }
        return rows;
    }

    private List<Row> commandRows(ScannedCommandLine<A> line, CliCommand<A> parent) {
        String prefix = line.path().isEmpty() ? "" : pathOf(line.path()) + " ";
        List<Row> rows = new ArrayList<>();
        for (CliCommand<A> child : parent.subcommands()) {
            if (!child.isHidden()) {
                rows.add(new Row(
                        prefix + child.name(), child.help().lines().findFirst().orElse("")));
            }
        }
        return rows;
    }

    private static List<Row> flagRows(List<CliFlag> flags) {
        boolean hasShortNames = flags.stream().anyMatch(f -> f.shortName() != CliFlag.NO_SHORT_NAME);
        List<Row> rows = new ArrayList<>();
        for (CliFlag flag : flags) {
            if (!flag.hidden()) {
                rows.add(new Row(flagLabel(flag, hasShortNames), flag.displayHelp()));
            }
        }
        return rows;
    }

    private static String flagLabel(CliFlag flag, boolean hasShortNames) {
        StringBuilder out = new StringBuilder();
        if (flag.shortName() != CliFlag.NO_SHORT_NAME) {
            out.append('-').append(flag.shortName()).append(", ");
        } else if (hasShortNames) {
            out.append("    ");
        }
        out.append("--")
                .append(flag.type() == ValueType.NEGATABLE_BOOL ? "[no-]" : "")
                .append(flag.name());
        if (!flag.type().isBool()) {
            out.append('=').append(flag.displayPlaceholder());
        }
        return out.append(flag.repeatable() ? " ..." : "").toString();
    }

    /** Appends a two-column table (fisk {@code formatTwoColumns}). A left cell that is too wide gets its own line. */
    private void appendTable(StringBuilder out, String title, List<Row> rows) {
        int leftWidthLimit = Math.max((int) (width * LEFT_COLUMN_FRACTION), MIN_LEFT_COLUMN_LIMIT);
        int leftWidth = rows.stream()
                .mapToInt(r -> r.left().length())
                .filter(n -> n < leftWidthLimit)
                .max()
                .orElse(0);
        String indent = " ".repeat(INDENT);
        String continuation = indent + " ".repeat(leftWidth + COLUMN_GAP);
        out.append(title).append('\n');
        for (Row row : rows) {
            List<String> lines = GoDocFormatter.format(row.right(), width - leftWidth - COLUMN_GAP - INDENT);
            out.append(indent).append(row.left());
            out.append(" ".repeat(Math.max(0, leftWidth - row.left().length()) + COLUMN_GAP));
            if (row.left().length() >= leftWidthLimit) {
                out.append('\n').append(continuation);
            }
            out.append(lines.isEmpty() ? "" : lines.get(0)).append('\n');
            lines.stream()
                    .skip(1)
                    .forEach(line -> out.append(continuation).append(line).append('\n'));
        }
        out.append('\n');
    }
}
