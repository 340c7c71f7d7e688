package wavetank.core.api.subject;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A trie of subject patterns with one level per token. Matches are visited in the order literal, {@code *}, {@code >},
 * and in insertion order within a pattern. Matching compares tokens in place and does not allocate.
 */
public final class SubjectTree<T> {
    private static final int INITIAL_SLOTS = 2;

    private static final class Node<T> {
        /** The token at this level; unused for wildcard nodes. */
        final String token;

        final int hash;

        /** The next sibling in the same hash slot. */
        @Nullable
        Node<T> nextInSlot;

        /** Hash table of the literal children; its length is a power of two. */
        @Nullable
        Node<T>[] slots = slots(INITIAL_SLOTS);

        int literalCount;

        @Nullable
        Node<T> singleTokenWildcard;

        @Nullable
        Node<T> fullWildcard;

        final List<T> values = new ArrayList<>(1);

        Node(String token) {
            this.token = token;
            this.hash = hash(token, 0, token.length());
        }

        @SuppressWarnings("unchecked") // generic array creation
        private static <T> @Nullable Node<T>[] slots(int size) {
            return (Node<T>[]) new Node<?>[size];
        }

        private static int hash(String text, int from, int to) {
            int hash = 0;
            for (int i = from; i < to; i++) {
                hash = hash * 31 + text.charAt(i);
            }
            return hash ^ hash >>> 15;
        }

        @Nullable
        Node<T> literalChild(String subject, int from, int to) {
            int tokenHash = literalCount == 0 ? 0 : hash(subject, from, to);
            Node<T> child = slots[tokenHash & slots.length - 1];
            while (child != null && !child.matchesToken(subject, from, to, tokenHash)) {
                child = child.nextInSlot;
            }
            return child;
        }

        private boolean matchesToken(String subject, int from, int to, int tokenHash) {
            return hash == tokenHash && token.length() == to - from && subject.regionMatches(from, token, 0, to - from);
        }

        void put(Node<T> child) {
            if (literalCount == slots.length) {
                @Nullable Node<T>[] oldSlots = slots;
                slots = slots(2 * oldSlots.length);
                for (Node<T> first : oldSlots) {
                    for (Node<T> current = first; current != null; ) {
                        Node<T> next = current.nextInSlot;
                        link(current);
                        current = next;
                    }
                }
            }
            link(child);
            literalCount++;
        }

        private void link(Node<T> child) {
            int slot = child.hash & slots.length - 1;
            child.nextInSlot = slots[slot];
            slots[slot] = child;
        }

        void unlink(Node<T> child) {
            int slot = child.hash & slots.length - 1;
            Node<T> previous = null;
            for (Node<T> current = slots[slot]; current != child && current != null; current = current.nextInSlot) {
                previous = current;
            }
            if (previous == null) {
                slots[slot] = child.nextInSlot;
            } else {
                previous.nextInSlot = child.nextInSlot;
            }
            literalCount--;
        }

        void forEachLiteral(Consumer<Node<T>> visitor) {
            for (Node<T> first : slots) {
                for (Node<T> current = first; current != null; current = current.nextInSlot) {
                    visitor.accept(current);
                }
            }
        }

        boolean isEmpty() {
            return literalCount == 0 && singleTokenWildcard == null && fullWildcard == null && values.isEmpty();
        }
    }

    private final Node<T> root = new Node<>("");

    // ---- updates

    public void add(String pattern, T value) {
        Node<T> node = root;
        for (int from = 0; from <= pattern.length(); from = tokenEnd(pattern, from) + 1) {
            node = getOrCreateChild(node, pattern.substring(from, tokenEnd(pattern, from)));
        }
        node.values.add(value);
    }

    private static <T> Node<T> getOrCreateChild(Node<T> node, String token) {
        Node<T> child = child(node, token);
        if (child == null) {
            child = new Node<>(token);
            switch (token) {
                case "*" -> node.singleTokenWildcard = child;
                case ">" -> node.fullWildcard = child;
                default -> node.put(child);
            }
        }
        return child;
    }

    private static <T> @Nullable Node<T> child(Node<T> node, String token) {
        return switch (token) {
            case "*" -> node.singleTokenWildcard;
            case ">" -> node.fullWildcard;
            default -> node.literalChild(token, 0, token.length());
        };
    }

    /** Removes a value that was added with the given pattern. */
    public void remove(String pattern, T value) {
        remove(root, pattern, 0, value);
    }

    private static <T> void remove(Node<T> node, String pattern, int from, T value) {
        if (from > pattern.length()) {
            node.values.remove(value);
            return;
        }
        int end = tokenEnd(pattern, from);
        String token = pattern.substring(from, end);
        Node<T> child = child(node, token);
        if (child == null) {
            return;
        }
        remove(child, pattern, end + 1, value);
        if (child.isEmpty()) {
            switch (token) {
                case "*" -> node.singleTokenWildcard = null;
                case ">" -> node.fullWildcard = null;
                default -> node.unlink(child);
            }
        }
    }

    // ---- matching

    /**
     * Visits the values of all patterns that match the subject. Wildcards in the subject are treated as literal tokens.
     */
    public void match(String subject, Consumer<T> visitor) {
        match(root, subject, 0, visitor);
    }

    private static <T> void match(Node<T> node, String subject, int from, Consumer<T> visitor) {
        if (from > subject.length()) {
            visitValues(node, visitor);
            return;
        }
        int end = tokenEnd(subject, from);
        Node<T> literalChild = node.literalChild(subject, from, end);
        if (literalChild != null) {
            match(literalChild, subject, end + 1, visitor);
        }
        if (node.singleTokenWildcard != null) {
            match(node.singleTokenWildcard, subject, end + 1, visitor);
        }
        if (node.fullWildcard != null) {
            visitValues(node.fullWildcard, visitor);
        }
    }

    /**
     * Visits the values of all patterns that overlap the given pattern (see {@link Subjects#overlap}), in unspecified
     * order.
     */
    public void forEachOverlapping(String pattern, Consumer<T> visitor) {
        forEachOverlapping(root, pattern, 0, visitor);
    }

    private static <T> void forEachOverlapping(Node<T> node, String pattern, int from, Consumer<T> visitor) {
        if (from > pattern.length()) {
            visitValues(node, visitor);
            return;
        }
        int end = tokenEnd(pattern, from);
        String token = pattern.substring(from, end);
        if (token.equals(">")) {
            visitDescendants(node, visitor);
            return;
        }
        if (token.equals("*")) {
            node.forEachLiteral(child -> forEachOverlapping(child, pattern, end + 1, visitor));
        } else {
            Node<T> literalChild = node.literalChild(pattern, from, end);
            if (literalChild != null) {
                forEachOverlapping(literalChild, pattern, end + 1, visitor);
            }
        }
        if (node.singleTokenWildcard != null) {
            forEachOverlapping(node.singleTokenWildcard, pattern, end + 1, visitor);
        }
        if (node.fullWildcard != null) {
            visitValues(node.fullWildcard, visitor);
        }
    }

    private static <T> void visitDescendants(Node<T> node, Consumer<T> visitor) {
        node.forEachLiteral(child -> visitSubtree(child, visitor));
        if (node.singleTokenWildcard != null) {
            visitSubtree(node.singleTokenWildcard, visitor);
        }
        if (node.fullWildcard != null) {
            visitSubtree(node.fullWildcard, visitor);
        }
    }

    private static <T> void visitSubtree(Node<T> node, Consumer<T> visitor) {
        visitValues(node, visitor);
        visitDescendants(node, visitor);
    }

    private static <T> void visitValues(Node<T> node, Consumer<T> visitor) {
        for (int i = 0; i < node.values.size(); i++) {
            visitor.accept(node.values.get(i));
        }
    }

    /** Returns the end index of the token that starts at {@code from}. */
    private static int tokenEnd(String subject, int from) {
        int dot = subject.indexOf('.', from);
        return dot < 0 ? subject.length() : dot;
    }
}
