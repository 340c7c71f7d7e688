package wavetank.sim.scenario.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;

/** Reader for a single YAML 1.2 document with the core schema. */
public final class YamlReader {
    /** Maximum nesting depth: far deeper than any valid scenario, yet shallow enough not to overflow the stack. */
    private static final int MAX_DEPTH = 50;

    /** Errors that the parser detects only at a later token or at the end of the file. */
    private static final List<String> LATE_DETECTED_PROBLEMS =
            List.of("found unexpected end of stream", "could not find expected ':'");

    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setAllowNonScalarKeys(true)
            .setCodePointLimit(Integer.MAX_VALUE)
            .build();

    /**
     * A parser that rejects excessive nesting and self-referencing aliases, which would overflow the stack during
     * recursive traversal.
     */
    private final class BoundedParser extends ParserImpl {
        private final Deque<String> openAnchors = new ArrayDeque<>();

        BoundedParser() {
            super(SETTINGS, new StreamReader(SETTINGS, text));
        }

        @Override
        public Event next() {
            Event event = super.next();
            if (event instanceof CollectionStartEvent start) {
                openAnchors.push(start.getAnchor().map(Object::toString).orElse(""));
                if (openAnchors.size() > MAX_DEPTH) {
                    throw context.error(
                            toLocation(event.getStartMark()), "nested more than " + MAX_DEPTH + " levels deep");
                }
            } else if (event instanceof CollectionEndEvent) {
                openAnchors.pop();
            } else if (event instanceof AliasEvent alias
                    && openAnchors.contains(alias.getAlias().toString())) {
                throw context.error(
                        toLocation(event.getStartMark()),
                        "alias '*" + alias.getAlias() + "' refers to a node that contains it");
            }
            return event;
        }
    }

    private final String text;
    private final ParseContext context;

    private YamlReader(String file, String text) {
        this.text = text;
        this.context = new ParseContext(file, text);
    }

    /**
     * Returns the root node, or empty if the document has no content.
     *
     * @throws ScenarioException if the text is not valid YAML
     */
    public static Optional<YamlNode> read(String file, String text) {
        return new YamlReader(file, text.startsWith("\uFEFF") ? text.substring(1) : text).root();
    }

    private Optional<YamlNode> root() {
        checkCharacters();
        try {
            Optional<Node> node = new Composer(SETTINGS, new BoundedParser()).getSingleNode();
            return node.map(n -> new YamlNode(n, context));
        } catch (MarkedYamlEngineException e) {
            throw syntaxError(e);
        } catch (YamlEngineException e) {
            throw context.error(SourceLocation.UNKNOWN, "invalid YAML: " + firstLine(String.valueOf(e.getMessage())));
        }
    }

    private void checkCharacters() {
        int line = 1;
        int column = 1;
        for (int offset = 0; offset < text.length(); offset += Character.charCount(text.codePointAt(offset))) {
            int c = text.codePointAt(offset);
            if (!isPrintable(c)) {
                String hex = String.format(Locale.ROOT, "U+%04X", c);
                throw context.error(
                        new SourceLocation(line, column), "invalid YAML: the character " + hex + " is not printable");
            }
            boolean newLine = c == '\n' || (c == '\r' && !text.startsWith("\n", offset + 1));
            line += newLine ? 1 : 0;
            column = newLine ? 1 : column + 1;
        }
    }

    private static boolean isPrintable(int c) {
        boolean isAscii = c >= ' ' && c <= '~'; // fast path
        return isAscii || (StreamReader.isPrintable(c) && Character.getType(c) != Character.SURROGATE);
    }

    private ScenarioException syntaxError(MarkedYamlEngineException e) {
        String problem = firstLine(e.getProblem()).replaceFirst("\\. \\(Do not use [^\\\\].* for indentation\\)", "");
        SourceLocation problemLocation = toLocation(e.getProblemMark().or(e::getContextMark));
        SourceLocation contextStart = toLocation(e.getContextMark().or(e::getProblemMark));
        boolean isDetectedLate = LATE_DETECTED_PROBLEMS.stream().anyMatch(problem::startsWith);
        String hint = hint(problem);
        if (hint.isEmpty() && problem.startsWith("expected ',' or ") && contextStart.line() < problemLocation.line()) {
            hint = " (the bracket on line " + contextStart.line() + " is not closed)";
        }
        return context.error(isDetectedLate ? contextStart : problemLocation, "invalid YAML: " + problem + hint);
    }

    private static String hint(String problem) {
        if (problem.startsWith("expected chomping or indentation")) {
            return " (quote a value that starts with > or |, as in '>= 5')";
        }
        if (problem.startsWith("mapping values are not allowed")) {
            return " (quote a string that contains ': ')";
        }
        if (problem.startsWith("expected ',' or '}', but got [")) {
            return " (inside { }, quote a string that contains [ ])";
        }
        if (problem.startsWith("found unexpected end of stream")) {
            return " (the quote that starts here is not closed)";
        }
        if (problem.startsWith("could not find expected ':'")) {
            return " (a key must be followed by ': ')";
        }
        if (problem.endsWith("that cannot start any token") || problem.startsWith("unexpected character found")) {
            return " (quote a string that starts with one of * & > | % @ `)";
        }
        if (problem.startsWith("but found another document")) {
            return " (a file can contain only one scenario)";
        }
        return "";
    }

    private static String firstLine(String message) {
        return message.lines().findFirst().orElse("unreadable");
    }

    static SourceLocation toLocation(Optional<Mark> mark) {
        return mark.map(m -> new SourceLocation(m.getLine() + 1, m.getColumn() + 1))
                .orElse(SourceLocation.UNKNOWN);
    }
}
