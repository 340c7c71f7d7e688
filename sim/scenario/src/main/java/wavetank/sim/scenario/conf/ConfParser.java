package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.Field;

/**
 * Parses the configuration language of nats-server 2.14.5: {@code key value}, {@code key = value} or {@code key: value}
 * pairs, blocks, lists, comments, {@code include} and variables.
 *
 * <p>It accepts the same input as the server's parser (the Go package {@code conf}) and gives it the same meaning. For
 * example, {@code 10s} is a string and {@code 2m} is the number two million.
 */
final class ConfParser {
    private static final int MAX_DEPTH = 100;

    /** An unquoted bcrypt hash starts with {@code $} and this prefix. It is not a variable reference. */
    private static final String BCRYPT_PREFIX = "2a$";

    /** An environment variable's value is parsed as if it were assigned to this key. */
    private static final String SYNTHETIC_KEY = "value";

    private static final Pattern REST_OF_LINE = Pattern.compile("[^\\r\\n]*");
    private static final Pattern UNTIL_SINGLE_QUOTE = Pattern.compile("[^']*");
    private static final Pattern UNTIL_DOUBLE_QUOTE = Pattern.compile("[^\"]*");

    /** Matches a multi-line string from its opening parenthesis up to a closing parenthesis on a line of its own. */
    private static final Pattern HEREDOC = Pattern.compile("\\((?s:.*?\\n|\\n)(?=\\)(\\n|\\z))");

    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{2}");

    private final ConfScanner scanner;
    private final ConfEnvironment environment;

    /** The chain of included files, ending with the current one. */
    private final List<String> includeChain;

    /** Environment variables currently being resolved, for cycle detection. */
    private final List<String> variablesBeingResolved;

    private final Deque<Map<String, Field>> scopes = new ArrayDeque<>();
    private int depth;

    private ConfParser(
            String file,
            String text,
            ConfEnvironment environment,
            List<String> includeChain,
            List<String> variablesBeingResolved) {
        this.scanner = new ConfScanner(file, text);
        this.environment = environment;
        this.includeChain = includeChain;
        this.variablesBeingResolved = variablesBeingResolved;
    }

    /**
     * Parses a file.
     *
     * @param includedAt location of the {@code include} directive, or null for a top-level file
     * @throws SyntaxException if a top-level file cannot be read
     */
    static Block parseFile(String path, ConfEnvironment environment, @Nullable ConfLocation includedAt) {
        return parseFile(path, environment, includedAt, List.of());
    }

    private static Block parseFile(
            String path, ConfEnvironment environment, @Nullable ConfLocation includedAt, List<String> outerChain) {
        List<String> includeChain = new ArrayList<>(outerChain);
        includeChain.add(path);
        if (includedAt != null && outerChain.contains(path)) {
            throw includedAt.error("'" + path + "' includes itself: " + String.join(" → ", includeChain));
        }
        try {
            return new ConfParser(path, environment.read(path), environment, includeChain, new ArrayList<>()).parse();
        } catch (IOException e) {
            String problem = "cannot read '" + path + "': the file is missing or not valid UTF-8";
            throw includedAt == null ? new SyntaxException(0, problem) : includedAt.error(problem);
        }
    }

    private Block parse() {
        ConfLocation start = scanner.location();
        Map<String, Field> fields = new LinkedHashMap<>();
        scopes.push(fields);
        skipSpaceAndComments();
        while (!scanner.isAtEnd()) {
            if (scanner.consume('{')) {
                parseBracedDocument();
            } else {
                parseField(false);
                expectEndOfValue();
            }
            skipSpaceAndComments();
        }
        return new Block(start, fields);
    }

    /**
     * Parses a document enclosed in braces, as in JSON. Like the server, it tolerates a missing closing brace at the
     * end of the file.
     */
    private void parseBracedDocument() {
        skipSpaceAndComments();
        while (!scanner.isAtEnd() && !scanner.consume('}')) {
            if (scanner.consume('{')) {
                parseNested(() -> {
                    parseBracedDocument();
                    return "";
                });
            } else {
                parseField(false);
                skipBlanks();
                if (!atSeparator() && scanner.peek() != '}') {
                    throw unexpected("a newline, ',' or '}'");
                }
            }
            skipSeparator();
        }
    }

    // Whitespace, comments and separators

    private void skipSpaceAndComments() {
        while (ConfScanner.isSpace(scanner.peek()) || skipComment()) {
            if (ConfScanner.isSpace(scanner.peek())) {
                scanner.next();
            }
        }
    }

    /** Skips an optional comma or semicolon and the whitespace after it. */
    private void skipSeparator() {
        if (!skipComment() && !scanner.consume(',')) {
            scanner.consume(';');
        }
        skipSpaceAndComments();
    }

    private void skipBlanks() {
        while (ConfScanner.isBlank(scanner.peek())) {
            scanner.next();
        }
    }

    private boolean skipComment() {
        boolean isComment = scanner.peek() == '#' || (scanner.peek() == '/' && scanner.peekSecond() == '/');
        if (isComment) {
            scanner.consume(REST_OF_LINE);
        }
        return isComment;
    }

    /** Returns whether the next character can end a value. */
    private boolean atSeparator() {
        int c = scanner.peek();
        boolean comment = c == '#' || (c == '/' && scanner.peekSecond() == '/');
        return comment || ConfScanner.isLineEnd(c) || c == ',' || c == ';';
    }

    /** Consumes the terminator of a top-level value. A stray closing brace is tolerated there. */
    private void expectEndOfValue() {
        skipBlanks();
        if (!atSeparator() && !scanner.isAtEnd() && scanner.peek() != '}') {
            throw unexpected("a newline");
        }
        if (scanner.peek() == ',' || scanner.peek() == ';' || scanner.peek() == '}') {
            scanner.next();
        }
    }

    private ScenarioException unexpected(String expected) {
        int c = scanner.peek();
        String found = scanner.isAtEnd() ? "the end of the file" : "'" + Character.toString(c) + "'";
        return scanner.location()
                .error("expected " + expected + ", but found " + found + " (quote strings that contain spaces)");
    }

    // Keys

    /** Parses a key-value pair or an {@code include} into the current scope. */
    private void parseField(boolean inBlock) {
        ConfLocation location = scanner.location();
        if (ConfScanner.isKeySeparator(scanner.peek())) {
            throw location.error("expected a key before '" + Character.toString(scanner.peek()) + "'");
        }
        boolean quoted = scanner.peek() == '"' || scanner.peek() == '\'';
        String name = quoted ? parseRawString() : parseUnquotedKey();
        if (!quoted && name.toLowerCase(Locale.ROOT).equals("include") && ConfScanner.isSpace(scanner.peek())) {
            parseInclude();
            return;
        }
        while (ConfScanner.isSpace(scanner.peek())) {
            scanner.next();
        }
        if (name.equals("}") && scanner.isAtEnd()) {
            return;
        }
        boolean hasKeySeparator = ConfScanner.isKeySeparator(scanner.peek());
        if (hasKeySeparator) {
            scanner.next();
        }
        while (hasKeySeparator && inBlock && ConfScanner.isSpace(scanner.peek())) {
            scanner.next();
        }
        skipBlanks();
        int c = scanner.peek();
        if (scanner.isAtEnd() || ConfScanner.isLineEnd(c) || (inBlock && (c == ',' || c == '}'))) {
            String hint = name.contains("{") ? " (add a space before '{')" : "";
            throw location.error("'" + name + "' has no value" + hint);
        }
        ConfValue value = parseValue();
        currentScope().put(name, new Field(name, location, value));
    }

    private Map<String, Field> currentScope() {
        return scopes.getFirst();
    }

    private String parseUnquotedKey() {
        StringBuilder name = new StringBuilder();
        while (!scanner.isAtEnd()
                && !ConfScanner.isSpace(scanner.peek())
                && !ConfScanner.isKeySeparator(scanner.peek())) {
            name.appendCodePoint(scanner.next());
        }
        return name.toString();
    }

    /** Parses a single- or double-quoted string without processing escapes. */
    private String parseRawString() {
        ConfLocation start = scanner.location();
        int quote = scanner.next();
        String text = scanner.consume(quote == '"' ? UNTIL_DOUBLE_QUOTE : UNTIL_SINGLE_QUOTE);
        if (!scanner.consume(quote)) {
            throw start.error("unterminated string: expected a closing " + Character.toString(quote));
        }
        return text;
    }

    private void parseInclude() {
        skipBlanks();
        ConfLocation location = scanner.location();
        int c = scanner.peek();
        boolean quoted = c == '"' || c == '\'';
        boolean hasFileName = !scanner.isAtEnd() && !ConfScanner.isLineEnd(c) && "[{(-\\".indexOf(c) < 0 && !isDigit(c);
        if (!hasFileName) {
            throw location.error("expected a file name after 'include', such as ./accounts.conf"
                    + " (quote it if it starts with a digit)");
        }
        String path = quoted ? parseRawString() : parseUnquotedPath();
        Block included =
                parseFile(ConfEnvironment.resolveSibling(scanner.file(), path), environment, location, includeChain);
        included.fields().forEach(currentScope()::put);
    }

    private String parseUnquotedPath() {
        StringBuilder path = new StringBuilder();
        while (!endsUnquotedString(scanner.peek()) || scanner.peek() == ',' || scanner.peek() == ']') {
            path.appendCodePoint(scanner.next());
        }
        scanner.consume('\'');
        return path.toString();
    }

    // Values

    private ConfValue parseValue() {
        skipBlanks();
        ConfLocation location = scanner.location();
        int c = scanner.peek();
        if (c == '[') {
            return parseNested(() -> parseList(location));
        } else if (c == '{') {
            return parseNested(() -> parseBlock(location));
        } else if (c == '\'') {
            return new ConfValue.StringValue(location, parseRawString());
        } else if (c == '"') {
            return new ConfValue.StringValue(location, parseEscapedString());
        } else if (c == '(') {
            return parseHeredoc(location);
        } else if (c == '-' || isDigit(c)) {
            return NumericLiteralParser.parse(scanner, location, this::parseUnquotedString);
        } else if (c == '.') {
            throw location.error("a value cannot start with '.': write 0.5, or quote the string");
        }
        return parseUnquotedValue(location);
    }

    private interface ParseStep<T> {
        T parse();
    }

    private <T> T parseNested(ParseStep<T> step) {
        if (++depth > MAX_DEPTH) {
            throw scanner.location().error("nested more than " + MAX_DEPTH + " levels deep");
        }
        T result = step.parse();
        depth--;
        return result;
    }

    private ConfValue parseList(ConfLocation location) {
        scanner.next();
        List<ConfValue> values = new ArrayList<>();
        skipSpaceAndComments();
        while (!scanner.consume(']')) {
            if (scanner.peek() == ',') {
                throw scanner.location().error("expected a value before ',' (a newline also separates items)");
            }
            values.add(parseValue());
            skipBlanks();
            if (scanner.isAtEnd()) {
                throw location.error("unterminated list: expected a closing ]");
            }
            if ((!atSeparator() || scanner.peek() == ';') && scanner.peek() != ']') {
                throw unexpected("',' or ']'");
            }
            skipSeparator();
        }
        return new ConfValue.ListValue(location, List.copyOf(values));
    }

    private ConfValue parseBlock(ConfLocation location) {
        scanner.next();
        Map<String, Field> fields = new LinkedHashMap<>();
        scopes.push(fields);
        skipSpaceAndComments();
        while (!scanner.consume('}')) {
            if (scanner.peek() == ']') {
                throw scanner.location().error("unexpected ']' outside a list");
            }
            if (!scanner.isAtEnd()) {
                parseField(true);
                skipBlanks();
            }
            if (scanner.isAtEnd()) {
                throw location.error("unterminated block: expected a closing }");
            }
            if (!atSeparator() && scanner.peek() != '}') {
                throw unexpected("a newline, ',' or '}'");
            }
            skipSeparator();
        }
        scopes.pop();
        return new Block(location, fields);
    }

    private ConfValue parseHeredoc(ConfLocation location) {
        String text = scanner.consume(HEREDOC);
        if (text.isEmpty()) {
            throw location.error("unterminated block string: expected ')' on a line of its own");
        }
        scanner.next();
        return new ConfValue.StringValue(location, text.substring(1));
    }

    // Strings

    private String parseEscapedString() {
        ConfLocation start = scanner.location();
        scanner.next();
        StringBuilder text = new StringBuilder();
        while (!scanner.consume('"')) {
            if (scanner.isAtEnd()) {
                throw start.error("unterminated string: expected a closing \"");
            }
            appendChar(text);
        }
        return text.toString();
    }

    /** Appends the next character, decoding an escape sequence if there is one. */
    private void appendChar(StringBuilder text) {
        ConfLocation location = scanner.location();
        int c = scanner.next();
        if (c != '\\') {
            text.appendCodePoint(c);
            return;
        }
        switch (scanner.next()) {
            case 't' -> text.append('\t');
            case 'n' -> text.append('\n');
            case 'r' -> text.append('\r');
            case '"' -> text.append('"');
            case '\\' -> text.append('\\');
            case 'x' -> {
                String hex = scanner.consume(HEX);
                if (hex.isEmpty()) {
                    throw location.error("expected two hexadecimal digits after \\x");
                }
                text.append((char) Integer.parseInt(hex, 16));
            }
            default ->
                throw location.error("invalid escape: expected \\t \\n \\r \\\" \\\\ or \\x41"
                        + " (single-quoted strings have no escapes)");
        }
    }

    private static boolean endsUnquotedString(int c) {
        return c == ConfScanner.END
                || ConfScanner.isLineEnd(c)
                || ConfScanner.isBlank(c)
                || c == ';'
                || c == ','
                || c == ']'
                || c == '}'
                || c == '\'';
    }

    /** Parses the rest of an unquoted string. A single quote also ends it. */
    private String parseUnquotedString() {
        StringBuilder text = new StringBuilder();
        while (!endsUnquotedString(scanner.peek())) {
            appendChar(text);
        }
        scanner.consume('\'');
        return text.toString();
    }

    private ConfValue parseUnquotedValue(ConfLocation location) {
        StringBuilder text = new StringBuilder();
        boolean escaped = false;
        while (!endsUnquotedString(scanner.peek())) {
            escaped |= scanner.peek() == '\\';
            appendChar(text);
        }
        boolean isBareWord = !scanner.consume('\'') && !escaped;
        String word = text.toString();
        if (isBareWord && word.startsWith("$")) {
            return resolveVariable(word.substring(1), location);
        }
        Optional<Boolean> flag = isBareWord ? parseBoolean(word) : Optional.empty();
        return flag.isPresent()
                ? new ConfValue.BooleanValue(location, flag.get())
                : new ConfValue.StringValue(location, word);
    }

    private static Optional<Boolean> parseBoolean(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "true", "on", "yes" -> Optional.of(true);
            case "false", "off", "no" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    // Variables

    /** Resolves a variable from the enclosing blocks, innermost first, and then from the environment. */
    private ConfValue resolveVariable(String name, ConfLocation location) {
        if (name.startsWith(BCRYPT_PREFIX)) {
            return new ConfValue.StringValue(location, "$" + name);
        }
        for (Map<String, Field> scope : scopes) {
            Field field = scope.get(name);
            if (field != null) {
                field.markReferenced();
                return field.value().withLocation(location);
            }
        }
        if (variablesBeingResolved.contains(name)) {
            throw location.error("variable $" + name + " refers to itself");
        }
        String value = environment
                .variable(name)
                .orElseThrow(() -> location.error(
                        "undefined variable $" + name + ": set it earlier in the file or in the environment"));
        if (value.isEmpty()) {
            return new ConfValue.StringValue(location, value);
        }
        variablesBeingResolved.add(name);
        try {
            Block result = new ConfParser(
                            "$" + name, SYNTHETIC_KEY + "=" + value, environment, includeChain, variablesBeingResolved)
                    .parse();
            variablesBeingResolved.remove(name);
            return Objects.requireNonNull(result.fields().get(SYNTHETIC_KEY))
                    .value()
                    .withLocation(location);
        } catch (ScenarioException e) {
            throw location.error("invalid value '" + value + "' of variable $" + name + ": " + e.problem());
        }
    }
}
