package wavetank.sim.natscli.expr;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tokenizer of the expression language. */
final class ExpressionLexer {
    private static final Pattern SPACE = Pattern.compile("(?:\\s|//.*|/\\*(?s:.*?)\\*/)+");
    private static final Pattern NUMBER =
            Pattern.compile("0x[0-9a-fA-F_]+|(?:\\d[\\d_]*(?:\\.\\d[\\d_]*)?|\\.\\d[\\d_]*)(?:[eE][+-]?\\d+)?");
    private static final Pattern NAME = Pattern.compile("[\\p{L}_$][\\p{L}\\p{N}_$]*");
    private static final Pattern OPERATOR =
            Pattern.compile("==|!=|<=|>=|&&|\\|\\||\\*\\*|\\?\\?|\\?\\.|\\.\\.|[-+*/%^!<>=?:.,|#]");
    private static final Pattern BRACKET = Pattern.compile("[()\\[\\]{}]");
    private static final Set<String> KEYWORD_OPERATORS =
            Set.of("and", "or", "not", "in", "matches", "contains", "startsWith", "endsWith");

    private final String source;
    private final Matcher matcher;
    private final List<ExpressionToken> tokens = new ArrayList<>();
    private int position;

    private ExpressionLexer(String source) {
        this.source = source;
        this.matcher = SPACE.matcher(source);
    }

    /** Returns the tokens of an expression, ending with an {@code END} token. */
    static List<ExpressionToken> tokenize(String source) {
        ExpressionLexer lexer = new ExpressionLexer(source);
        while (lexer.position < source.length()) {
            lexer.scanToken();
        }
        lexer.tokens.add(new ExpressionToken(ExpressionToken.Kind.END, "", Math.max(source.length() - 1, 0)));
        return lexer.tokens;
    }

    private void scanToken() {
        int start = position;
        if (consume(SPACE)) {
            return;
        }
        if (consume(NUMBER)) {
            add(ExpressionToken.Kind.NUMBER, start);
        } else if (consume(NAME)) {
            boolean followsDot =
                    !tokens.isEmpty() && tokens.get(tokens.size() - 1).text().matches("\\??\\.");
            add(
                    KEYWORD_OPERATORS.contains(matcher.group()) && !followsDot
                            ? ExpressionToken.Kind.OPERATOR
                            : ExpressionToken.Kind.NAME,
                    start);
        } else if (consume(OPERATOR)) {
            add(ExpressionToken.Kind.OPERATOR, start);
        } else if (consume(BRACKET)) {
            add(ExpressionToken.Kind.BRACKET, start);
        } else if ("'\"`".indexOf(source.charAt(start)) >= 0) {
            tokens.add(new ExpressionToken(ExpressionToken.Kind.STRING, scanString(source.charAt(position++)), start));
        } else {
            String character = source.substring(start, source.offsetByCodePoints(start, 1));
            String code = Integer.toHexString(source.codePointAt(start) + 0x10000)
                    .substring(1)
                    .toUpperCase(Locale.ROOT);
            throw ExpressionException.at(source, start, "unrecognized character: U+" + code + " '" + character + "'");
        }
    }

    private boolean consume(Pattern pattern) {
        matcher.usePattern(pattern).region(position, source.length());
        boolean matched = matcher.lookingAt();
        position = matched ? matcher.end() : position;
        return matched;
    }

    private void add(ExpressionToken.Kind kind, int start) {
        tokens.add(new ExpressionToken(kind, source.substring(start, position), start));
    }

    private String scanString(char quote) {
        StringBuilder text = new StringBuilder();
        while (position < source.length() && source.charAt(position) != quote) {
            char next = source.charAt(position++);
            text.append(next == '\\' && quote != '`' ? scanEscape() : next);
        }
        if (position == source.length()) {
            throw ExpressionException.at(source, position, "literal not terminated");
        }
        position++;
        return text.toString();
    }

    private char scanEscape() {
        char next = position < source.length() ? source.charAt(position) : ' ';
        int simpleEscape = "\\'\"ntr".indexOf(next);
        if (simpleEscape >= 0) {
            position++;
            return "\\'\"\n\t\r".charAt(simpleEscape);
        }
        int hexDigitCount = next == 'x' ? 2 : next == 'u' ? 4 : 0;
        String code = source.substring(
                Math.min(position + 1, source.length()), Math.min(position + 1 + hexDigitCount, source.length()));
        if (hexDigitCount == 0 || !code.matches("[0-9a-fA-F]{" + hexDigitCount + "}")) {
            throw ExpressionException.at(source, position, "invalid char escape");
        }
        position += 1 + hexDigitCount;
        return (char) Integer.parseInt(code, 16);
    }
}
