package wavetank.core.api.subject;

import java.util.List;

/**
 * Subject matching and validation. The wildcard {@code *} matches one token and {@code >} matches one or more trailing
 * tokens.
 */
public final class Subjects {
    private Subjects() {}

    /** Returns whether a literal subject matches a pattern. */
    public static boolean matches(String pattern, String subject) {
        int p = 0;
        int s = 0;
        while (p <= pattern.length() && s <= subject.length()) {
            int pEnd = tokenEnd(pattern, p);
            int sEnd = tokenEnd(subject, s);
            if (isWildcardToken(pattern, p, pEnd, '>')) {
                return true;
            }
            boolean tokensMatch = isWildcardToken(pattern, p, pEnd, '*')
                    || (pEnd - p == sEnd - s && pattern.regionMatches(p, subject, s, pEnd - p));
            if (!tokensMatch) {
                return false;
            }
            p = pEnd + 1;
            s = sEnd + 1;
        }
        return p > pattern.length() && s > subject.length();
    }

    /**
     * Returns whether every subject that matches {@code pattern} also matches {@code wider} (NATS
     * {@code SubjectIsSubsetMatch}).
     */
    public static boolean covers(String wider, String pattern) {
        return matches(wider, pattern) && (wider.endsWith(">") || !pattern.endsWith(">"));
    }

    /** Returns whether the subject is valid and has no wildcards, as publishing requires. */
    public static boolean isLiteral(String subject) {
        return isValid(subject) && !hasWildcards(subject);
    }

    /** Returns whether any token is a wildcard. */
    public static boolean hasWildcards(String subject) {
        for (int at = 0; at <= subject.length(); at = tokenEnd(subject, at) + 1) {
            int end = tokenEnd(subject, at);
            if (isWildcardToken(subject, at, end, '*') || isWildcardToken(subject, at, end, '>')) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether some subject matches both patterns. */
    public static boolean overlap(String a, String b) {
        int i = 0;
        int j = 0;
        while (i <= a.length() && j <= b.length()) {
            int aEnd = tokenEnd(a, i);
            int bEnd = tokenEnd(b, j);
            if (isWildcardToken(a, i, aEnd, '>') || isWildcardToken(b, j, bEnd, '>')) {
                return true;
            }
            boolean tokensOverlap = isWildcardToken(a, i, aEnd, '*')
                    || isWildcardToken(b, j, bEnd, '*')
                    || (aEnd - i == bEnd - j && a.regionMatches(i, b, j, aEnd - i));
            if (!tokensOverlap) {
                return false;
            }
            i = aEnd + 1;
            j = bEnd + 1;
        }
        return i > a.length() && j > b.length();
    }

    /** Returns whether any pattern of the first list overlaps any pattern of the second. */
    public static boolean overlap(List<String> patterns, List<String> otherPatterns) {
        for (String a : patterns) {
            for (String b : otherPatterns) {
                if (overlap(a, b)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the subject matches any of the patterns. An empty list matches every subject. */
    public static boolean matchesAny(List<String> patterns, String subject) {
        if (patterns.isEmpty()) {
            return true;
        }
        for (String pattern : patterns) {
            if (matches(pattern, subject)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the string is a valid subject or pattern: no empty token, no whitespace, and {@code >} only as
     * the last token.
     */
    public static boolean isValid(String subject) {
        int at = 0;
        while (at <= subject.length()) {
            int end = tokenEnd(subject, at);
            if (end == at || (isWildcardToken(subject, at, end, '>') && end != subject.length())) {
                return false;
            }
            for (int i = at; i < end; i++) {
                char c = subject.charAt(i);
                if (c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == '\f') {
                    return false;
                }
            }
            at = end + 1;
        }
        return true;
    }

    private static boolean isWildcardToken(String subject, int from, int to, char wildcard) {
        return to - from == 1 && subject.charAt(from) == wildcard;
    }

    private static int tokenEnd(String subject, int from) {
        int dot = subject.indexOf('.', from);
        return dot < 0 ? subject.length() : dot;
    }
}
