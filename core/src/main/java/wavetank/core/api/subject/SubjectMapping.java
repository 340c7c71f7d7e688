package wavetank.core.api.subject;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A compiled subject transform (NATS {@code subjectTransform}). The destination can refer to the tokens matched by the
 * source's wildcards. It can copy such a token unchanged ({@code $1} or <code>{{wildcard(1)}}</code>), split it into
 * several tokens, or hash it to a partition number.
 */
public final class SubjectMapping {
    /**
     * A token of the destination, computed from the subject and the tokens captured by the source pattern's wildcards.
     */
    private interface Token {
        String render(String subject, List<String> wildcards);
    }

    private static final Pattern FUNCTION_CALL = Pattern.compile("\\{\\{\\s*(\\w+)\\s*\\((.*)\\)\\s*}}");
    private static final Pattern NUMBER_LIST = Pattern.compile("\\s*\\d{1,9}\\s*(,\\s*\\d{1,9}\\s*)*");
    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    /** The identity mapping. */
    private static final SubjectMapping IDENTITY = new SubjectMapping(new SubjectTransform("", ""));

    private final String source;
    private final int wildcards;
    private final List<Token> tokens = new ArrayList<>();
    private String error = "";

    public SubjectMapping(SubjectTransform transform) {
        source = transform.src().isEmpty() ? ">" : transform.src();
        wildcards = (int)
                List.of(source.split("\\.", -1)).stream().filter("*"::equals).count();
        if (!Subjects.isValid(source)) {
            error = "invalid subject " + source;
        } else if (!transform.dest().isEmpty()) {
            parse(transform.dest());
        }
    }

    /** Compiles a transform, or returns the identity mapping if it is null. */
    public static SubjectMapping of(@Nullable SubjectTransform transform) {
        return transform == null ? IDENTITY : new SubjectMapping(transform);
    }

    /** Returns the NATS error text if the transform is invalid, or an empty string if it is valid. */
    public String error() {
        return error;
    }

    /** Maps a subject. A subject that does not match the source pattern is returned unchanged. */
    public String map(String subject) {
        assert error.isEmpty() : error;
        if (tokens.isEmpty() || !Subjects.matches(source, subject)) {
            return subject;
        }
        List<String> captures = captureWildcards(subject);
        return tokens.stream().map(token -> token.render(subject, captures)).collect(Collectors.joining("."));
    }

    /** Returns the token matched by each {@code *}, followed by the tail matched by {@code >}. */
    private List<String> captureWildcards(String subject) {
        String[] pattern = source.split("\\.");
        String[] subjectTokens = subject.split("\\.", pattern.length);
        List<String> captures = new ArrayList<>();
        for (int i = 0; i < pattern.length; i++) {
            if (pattern[i].equals("*") || pattern[i].equals(">")) {
                captures.add(subjectTokens[i]);
            }
        }
        return captures;
    }

    // ---- destination parsing

    private void parse(String dest) {
        String[] parts = dest.split("\\.", -1);
        error = validateDestinationStructure(List.of(parts));
        for (int i = 0; i < parts.length && error.isEmpty(); i++) {
            tokens.add(parts[i].equals(">") ? (subject, captures) -> captures.get(wildcards) : parseToken(parts[i]));
        }
    }

    /**
     * Checks that no token is empty and that source and destination either both end in {@code >} or neither does.
     * Returns the error text, or an empty string.
     */
    private String validateDestinationStructure(List<String> parts) {
        int fullWildcardIndex = parts.indexOf(">");
        if (parts.contains("") || fullWildcardIndex >= 0 && fullWildcardIndex < parts.size() - 1) {
            return "invalid mapping destination: invalid transform"
                    + (fullWildcardIndex >= 0 ? " in " + parts.get(fullWildcardIndex + 1) : "");
        }
        boolean hasFullWildcard = source.equals(">") || source.endsWith(".>");
        return hasFullWildcard != fullWildcardIndex >= 0 || parts.contains("*") ? "invalid subject" : "";
    }

    private Token parseToken(String text) {
        if (text.matches("\\$\\d{1,9}")) {
            return wildcard(Integer.parseInt(text.substring(1)), text);
        }
        if (text.length() <= 4 || !text.startsWith("{{") || !text.endsWith("}}")) {
            return (subject, captures) -> text;
        }
        Matcher call = FUNCTION_CALL.matcher(text);
        if (!call.matches()) {
            return reject("unknown function", text);
        }
        String arguments = call.group(2);
        return switch (call.group(1).toLowerCase(Locale.ROOT)) {
            case "wildcard" ->
                checkNumericArguments(arguments, 1, text) ? wildcard(intArgument(arguments, 0), text) : emptyToken();
            case "partition" -> checkNumericArguments(arguments, 0, text) ? partition(arguments, text) : emptyToken();
            case "split" -> split(arguments, text);
            case "splitfromleft" -> splitAt(arguments, text, (length, at) -> at, false);
            case "splitfromright" -> splitAt(arguments, text, (length, at) -> length - at, false);
            case "slicefromleft" -> splitAt(arguments, text, (length, size) -> size, true);
            case "slicefromright" -> splitAt(arguments, text, (length, size) -> length % size, true);
            default -> reject("unknown function", text);
        };
    }

    private Token wildcard(int index, String text) {
        if (index > wildcards) {
            return outOfRange(index, text);
        }
        return index == 0
                ? (subject, captures) -> subject.split("\\.")[0]
                : (subject, captures) -> captures.get(index - 1);
    }

    /**
     * Parses a partition function, which hashes the listed wildcard tokens, or the whole subject if none are listed.
     */
    private Token partition(String arguments, String text) {
        int partitions = intArgument(arguments, 0);
        int[] indexes = new int[arguments.split(",").length - 1];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = intArgument(arguments, i + 1);
            if (indexes[i] > wildcards) {
                return outOfRange(indexes[i], text);
            }
        }
        return (subject, captures) -> {
            StringBuilder key = new StringBuilder(indexes.length == 0 ? subject : "");
            for (int index : indexes) {
                key.append(captures.get(index - 1));
            }
            return partitions == 0 ? "0" : Integer.toString(Integer.remainderUnsigned(hash(key), partitions));
        };
    }

    /** Computes the 32-bit FNV-1a hash. */
    private static int hash(CharSequence key) {
        int hash = FNV_OFFSET;
        for (byte b : key.toString().getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        }
        return hash;
    }

    private Token split(String arguments, String text) {
        String[] parts = arguments.split(",", -1);
        if (parts.length != 2 || !checkNumericArguments(parts[0], 1, text)) {
            return parts.length == 2 ? emptyToken() : reject(argumentCountError(parts.length), text);
        }
        String separator = parts[1].trim();
        Token wildcardToken = wildcard(intArgument(parts[0], 0), text);
        return (subject, captures) ->
                List.of(wildcardToken.render(subject, captures).split(Pattern.quote(separator))).stream()
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("."));
    }

    /** Computes the position of the first split from the token's length and the function's numeric argument. */
    private interface FirstSplit {
        int position(int length, int argument);
    }

    /** Parses a function that splits a token once or into pieces of equal size. */
    private Token splitAt(String arguments, String text, FirstSplit firstSplit, boolean isRepeated) {
        if (!checkNumericArguments(arguments, 2, text)) {
            return emptyToken();
        }
        int argument = intArgument(arguments, 1);
        Token wildcardToken = wildcard(intArgument(arguments, 0), text);
        return (subject, captures) -> {
            String token = wildcardToken.render(subject, captures);
            if (argument == 0 || argument >= token.length()) {
                return token;
            }
            StringBuilder result = new StringBuilder(token);
            int inserted = 0;
            for (int at = firstSplit.position(token.length(), argument); at < token.length(); at += argument) {
                if (at > 0) {
                    result.insert(at + inserted++, '.');
                }
                if (!isRepeated) {
                    break;
                }
            }
            return result.toString();
        };
    }

    // ---- arguments

    /**
     * Returns whether the arguments are exactly {@code count} numbers, or at least one number if {@code count} is 0.
     * Otherwise records the error.
     */
    private boolean checkNumericArguments(String arguments, int count, String text) {
        int argumentCount = arguments.isBlank() ? 0 : arguments.split(",", -1).length;
        if (argumentCount == 0 || count > 0 && argumentCount != count) {
            reject(
                    argumentCount < Math.max(count, 1)
                            ? argumentCountError(argumentCount)
                            : argumentCountError(count + 2),
                    text);
        } else if (!NUMBER_LIST.matcher(arguments).matches()) {
            reject("function argument is invalid or in the wrong format", text);
        }
        return error.isEmpty();
    }

    private static String argumentCountError(int argumentCount) {
        return (argumentCount < 2 ? "not enough" : "too many") + " arguments passed to the function";
    }

    private static int intArgument(String arguments, int index) {
        return Integer.parseInt(arguments.split(",")[index].trim());
    }

    private Token reject(String reason, String tokenText) {
        error = "invalid mapping destination: " + reason + " in " + tokenText;
        return emptyToken();
    }

    private Token outOfRange(int index, String text) {
        boolean isLiteral = wildcards == 0 && !source.endsWith(">");
        return reject("wildcard index out of range", isLiteral ? text : text + ": [" + index + "]");
    }

    /** Returns a placeholder token for a destination whose error has already been recorded. */
    private static Token emptyToken() {
        return (subject, captures) -> "";
    }
}
