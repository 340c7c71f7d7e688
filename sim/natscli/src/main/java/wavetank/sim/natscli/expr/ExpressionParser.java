package wavetank.sim.natscli.expr;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.sim.natscli.expr.BinaryOperators.EvaluationException;
import wavetank.sim.natscli.expr.FilterExpression.Node;

/** Precedence-climbing parser of the expression language. */
final class ExpressionParser {
    // Precedence levels; a higher level binds more tightly.
    private static final int TERNARY_PRECEDENCE = 0;
    private static final int COMPARISON_PRECEDENCE = 20;
    private static final int NOT_PRECEDENCE = 50;
    private static final int SIGN_PRECEDENCE = 90;
    private static final int POWER_PRECEDENCE = 100;

    private static final Map<String, Integer> PRECEDENCE = Map.ofEntries(
            Map.entry("|", 1),
            Map.entry("||", 10),
            Map.entry("or", 10),
            Map.entry("&&", 15),
            Map.entry("and", 15),
            Map.entry("==", COMPARISON_PRECEDENCE),
            Map.entry("!=", COMPARISON_PRECEDENCE),
            Map.entry("<", COMPARISON_PRECEDENCE),
            Map.entry("<=", COMPARISON_PRECEDENCE),
            Map.entry(">", COMPARISON_PRECEDENCE),
            Map.entry(">=", COMPARISON_PRECEDENCE),
            Map.entry("in", COMPARISON_PRECEDENCE),
            Map.entry("matches", COMPARISON_PRECEDENCE),
            Map.entry("contains", COMPARISON_PRECEDENCE),
            Map.entry("startsWith", COMPARISON_PRECEDENCE),
            Map.entry("endsWith", COMPARISON_PRECEDENCE),
            Map.entry("..", 25),
            Map.entry("+", 30),
            Map.entry("-", 30),
            Map.entry("*", 60),
            Map.entry("/", 60),
            Map.entry("%", 60),
            Map.entry("**", POWER_PRECEDENCE),
            Map.entry("^", POWER_PRECEDENCE),
            Map.entry("??", 500));

    private final String source;
    private final Set<String> knownNames;
    private final List<ExpressionToken> tokens;
    private int position;
    private int closureDepth;
    private @Nullable ExpressionToken firstUnknownName;

    ExpressionParser(String source, Set<String> knownNames) {
        this.source = source;
        this.knownNames = knownNames;
        this.tokens = ExpressionLexer.tokenize(source);
    }

    Node parse() {
        Node root = parseAllowingUnknownNames();
        if (firstUnknownName != null) {
            throw error(firstUnknownName, "unknown name " + firstUnknownName.text());
        }
        return root;
    }

    /** Parses the expression without rejecting unknown names. */
    Node parseAllowingUnknownNames() {
        Node root = parseExpression(TERNARY_PRECEDENCE);
        if (peek().kind() != ExpressionToken.Kind.END) {
            throw unexpected(peek());
        }
        return root;
    }

    private Node parseExpression(int minPrecedence) {
        Node left = parseOperand();
        while (true) {
            ExpressionToken operator = peek();
            boolean negated = operator.is("not")
                    && PRECEDENCE.getOrDefault(tokens.get(position + 1).text(), 0) == COMPARISON_PRECEDENCE;
            ExpressionToken binary = negated ? tokens.get(position + 1) : operator;
            int precedence =
                    binary.kind() == ExpressionToken.Kind.OPERATOR ? PRECEDENCE.getOrDefault(binary.text(), -1) : -1;
            if (precedence < Math.max(minPrecedence, 1)) {
                break;
            }
            position += negated ? 2 : 1;
            Node combined = binary.is("|")
                    ? parsePipe(left)
                    : binaryNode(
                            binary,
                            left,
                            parseExpression(precedence == POWER_PRECEDENCE ? POWER_PRECEDENCE : precedence + 1));
            left = negated ? scope -> !FilterExpression.toBoolean(source, combined.evaluate(scope)) : combined;
        }
        return minPrecedence == TERNARY_PRECEDENCE && accept("?") ? parseTernary(left) : left;
    }

    private Node parseTernary(Node condition) {
        Node whenTrue = parseExpression(TERNARY_PRECEDENCE);
        expect(":");
        Node whenFalse = parseExpression(TERNARY_PRECEDENCE);
        return scope -> FilterExpression.toBoolean(source, condition.evaluate(scope))
                ? whenTrue.evaluate(scope)
                : whenFalse.evaluate(scope);
    }

    private Node binaryNode(ExpressionToken operator, Node left, Node right) {
        return switch (operator.text()) {
            case "and", "&&" ->
                scope -> FilterExpression.toBoolean(source, left.evaluate(scope))
                        && FilterExpression.toBoolean(source, right.evaluate(scope));
            case "or", "||" ->
                scope -> FilterExpression.toBoolean(source, left.evaluate(scope))
                        || FilterExpression.toBoolean(source, right.evaluate(scope));
            case "??" ->
                scope -> {
                    Object value = left.evaluate(scope);
                    return value == Nil.NIL ? right.evaluate(scope) : value;
                };
            default ->
                scope -> {
                    Object a = left.evaluate(scope);
                    Object b = right.evaluate(scope);
                    return evaluateAt(operator, () -> BinaryOperators.apply(operator.text(), a, b));
                };
        };
    }

    /**
     * Parses the right side of a pipe such as {@code list | len()}. The left side becomes the function's first
     * argument.
     */
    private Node parsePipe(Node pipedArgument) {
        ExpressionToken name = next();
        expect("(");
        return parsePostfix(parseCall(name, pipedArgument));
    }

    private Node parseOperand() {
        ExpressionToken token = next();
        if (token.is("not") || token.is("!")) {
            Node value = parseExpression(NOT_PRECEDENCE);
            return scope -> !requireBoolean(token, value.evaluate(scope));
        }
        if (token.is("-") || token.is("+")) {
            Node value = parseExpression(SIGN_PRECEDENCE);
            return scope -> applySign(token, value.evaluate(scope));
        }
        return parsePostfix(parsePrimary(token));
    }

    private boolean requireBoolean(ExpressionToken token, Object value) {
        if (value instanceof Boolean bool) {
            return bool;
        }
        String type = value == Nil.NIL ? "nil" : BinaryOperators.typeOf(value);
        throw error(token, "interface conversion: interface {} is " + type + ", not bool");
    }

    private Object applySign(ExpressionToken sign, Object value) {
        if (!(value instanceof Number)) {
            throw error(sign, "invalid operation: " + sign.text() + " " + BinaryOperators.typeOf(value));
        }
        return evaluateAt(sign, () -> BinaryOperators.apply(sign.text(), 0L, value));
    }

    private Node parsePrimary(ExpressionToken token) {
        if (token.is("(")) {
            Node inner = parseExpression(TERNARY_PRECEDENCE);
            expect(")");
            return inner;
        } else if (token.is("[")) {
            List<Node> items = parseList("]");
            return scope -> items.stream().map(item -> item.evaluate(scope)).toList();
        } else if (token.is("#") && closureDepth > 0) {
            return FilterExpression.Scope::item;
        } else if (token.is(".") && closureDepth > 0) {
            position--;
            return FilterExpression.Scope::item;
        }
        return switch (token.kind()) {
            case NUMBER -> constant(parseNumber(token));
            case STRING -> constant(token.text());
            case NAME -> parseIdentifier(token);
            default -> throw unexpected(token);
        };
    }

    private static Node constant(Object value) {
        return scope -> value;
    }

    private Object parseNumber(ExpressionToken token) {
        String text = token.text().replace("_", "");
        try {
            return text.startsWith("0x")
                    ? (Object) Long.parseLong(text.substring(2), 16)
                    : text.matches("\\d+") ? (Object) Long.parseLong(text) : (Object) Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw error(token, "invalid integer literal: value out of range");
        }
    }

    private Node parseIdentifier(ExpressionToken name) {
        if (accept("(")) {
            return parseCall(name, null);
        }
        return switch (name.text()) {
            case "true" -> constant(true);
            case "false" -> constant(false);
            case "nil" -> constant(Nil.NIL);
            default -> {
                recordIfUnknown(name, knownNames.contains(name.text()));
                yield scope -> scope.variables().getOrDefault(name.text(), Nil.NIL);
            }
        };
    }

    /** Records the first unknown name. It is reported after parsing, because syntax errors take precedence. */
    private void recordIfUnknown(ExpressionToken name, boolean isDefined) {
        firstUnknownName = firstUnknownName == null && !isDefined ? name : firstUnknownName;
    }

    // ---- field and index access

    private Node parsePostfix(Node target) {
        Node value = target;
        while (true) {
            ExpressionToken token = peek();
            if (token.is(".") || token.is("?.")) {
                position++;
                value = fieldAccess(value, parseFieldName(), token.is("?."));
            } else if (token.is("[")) {
                position++;
                value = indexAccess(value, token, parseExpression(TERNARY_PRECEDENCE));
                expect("]");
            } else {
                return value;
            }
        }
    }

    private ExpressionToken parseFieldName() {
        ExpressionToken name = next();
        if (name.kind() == ExpressionToken.Kind.END) {
            throw error(name, "unexpected end of expression");
        }
        if (name.kind() != ExpressionToken.Kind.NAME) {
            throw error(name, "expected name");
        }
        return name;
    }

    private Node fieldAccess(Node target, ExpressionToken name, boolean optional) {
        return scope -> {
            Object value = target.evaluate(scope);
            return optional && value == Nil.NIL ? value : fetch(value, name.text(), name);
        };
    }

    private Node indexAccess(Node target, ExpressionToken bracket, Node index) {
        return scope -> fetch(target.evaluate(scope), index.evaluate(scope), bracket);
    }

    private Object fetch(Object target, Object key, ExpressionToken token) {
        if (target instanceof Map<?, ?> map) {
            Object found = map.get(key);
            return found == null ? Nil.NIL : found;
        }
        if (target instanceof StructValue struct
                && key instanceof String name
                && struct.fields().containsKey(name)) {
            return struct.fields().getOrDefault(name, Nil.NIL);
        }
        if (target instanceof List<?> list && key instanceof Long index) {
            long elementIndex = index < 0 ? index + list.size() : index;
            if (elementIndex < 0 || elementIndex >= list.size()) {
                throw error(token, "index out of range: " + index + " (array length is " + list.size() + ")");
            }
            return list.get((int) elementIndex);
        }
        throw error(token, "cannot fetch " + key + " from " + BinaryOperators.typeOf(target));
    }

    // ---- calls

    private Node parseCall(ExpressionToken name, @Nullable Node pipedArgument) {
        if (BuiltinFunctions.HIGHER_ORDER.contains(name.text())) {
            return parseHigherOrderCall(name, pipedArgument);
        }
        List<Node> args = new ArrayList<>();
        if (pipedArgument != null) {
            args.add(pipedArgument);
        }
        args.addAll(parseList(")"));
        recordIfUnknown(name, BuiltinFunctions.isDefined(name.text()));
        return scope -> {
            List<Object> operands =
                    args.stream().map(arg -> arg.evaluate(scope)).toList();
            return evaluateAt(name, () -> BuiltinFunctions.call(name.text(), operands, scope.now()));
        };
    }

    private Node parseHigherOrderCall(ExpressionToken name, @Nullable Node pipedArgument) {
        ExpressionToken start = peek();
        Node items = pipedArgument;
        if (items == null) {
            items = parseExpression(TERNARY_PRECEDENCE);
            expect(",");
        }
        Node list = items;
        boolean braces = accept("{");
        closureDepth++;
        Node closure = parseExpression(TERNARY_PRECEDENCE);
        closureDepth--;
        if (braces) {
            expect("}");
        }
        expect(")");
        return scope -> {
            Object collection = list.evaluate(scope);
            if (!(collection instanceof List<?> operands)) {
                throw error(
                        start,
                        "builtin " + name.text() + " takes only array (got " + BinaryOperators.typeOf(collection)
                                + ")");
            }
            if (name.text().equals("map")) {
                return operands.stream()
                        .map(item -> closure.evaluate(scope.withItem(item)))
                        .toList();
            }
            return BuiltinFunctions.applyPredicate(
                    name.text(),
                    operands.stream().map(Object.class::cast),
                    item -> requireBoolean(name, closure.evaluate(scope.withItem(item))));
        };
    }

    private List<Node> parseList(String closingBracket) {
        List<Node> items = new ArrayList<>();
        while (!accept(closingBracket)) {
            items.add(parseExpression(TERNARY_PRECEDENCE));
            if (!peek().is(closingBracket)) {
                expect(",");
            }
        }
        return items;
    }

    // ---- tokens

    private ExpressionToken peek() {
        return tokens.get(position);
    }

    private ExpressionToken next() {
        ExpressionToken token = peek();
        position += token.kind() == ExpressionToken.Kind.END ? 0 : 1;
        return token;
    }

    private boolean accept(String operator) {
        boolean matched = peek().is(operator);
        position += matched ? 1 : 0;
        return matched;
    }

    private void expect(String operator) {
        if (!accept(operator)) {
            throw unexpected(peek());
        }
    }

    // ---- errors

    @FunctionalInterface
    private interface Operation {
        Object run() throws EvaluationException;
    }

    /** Runs an operation and reports any evaluation error at the token's position in the source. */
    private Object evaluateAt(ExpressionToken token, Operation operation) {
        try {
            return operation.run();
        } catch (EvaluationException e) {
            throw error(token, String.valueOf(e.getMessage()));
        }
    }

    private ExpressionException unexpected(ExpressionToken token) {
        return error(token, "unexpected token " + token);
    }

    private ExpressionException error(ExpressionToken token, String problem) {
        return ExpressionException.at(source, token.offset(), problem);
    }
}
