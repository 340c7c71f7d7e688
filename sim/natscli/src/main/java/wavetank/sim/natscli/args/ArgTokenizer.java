package wavetank.sim.natscli.args;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Tokenizer that splits a command line into long flags, short flags and plain words. It follows fisk, the real CLI's
 * argument parser.
 */
final class ArgTokenizer {
    enum Type {
        LONG,
        SHORT,
        WORD,
        END
    }

    record ArgToken(Type type, String value) {
        /** Returns the token as it appears in fisk's error messages. */
        @Override
        public String toString() {
            return switch (type) {
                case LONG -> "--" + value;
                case SHORT -> "-" + value;
                case WORD -> value;
                case END -> "EOL";
            };
        }
    }

    private static final ArgToken END = new ArgToken(Type.END, "");

    private final Deque<String> words;
    private final Deque<ArgToken> lookahead = new ArrayDeque<>();
    private final IntPredicate shortFlagTakesValue;
    private boolean flagsEnded;

    /**
     * Creates a tokenizer.
     *
     * @param shortFlagTakesValue whether a short flag takes a value, in which case the rest of its word is that value
     */
    ArgTokenizer(List<String> words, IntPredicate shortFlagTakesValue) {
        this.words = new ArrayDeque<>(words);
        this.shortFlagTakesValue = shortFlagTakesValue;
    }

    ArgToken peek() {
        if (lookahead.isEmpty()) {
            ArgToken token = read();
            lookahead.push(token);
            return token;
        }
        return lookahead.element();
    }

    ArgToken next() {
        ArgToken token = peek();
        if (token.type() != Type.END) {
            lookahead.pop();
        }
        return token;
    }

    boolean atEnd() {
        return peek().type() == Type.END;
    }

    private ArgToken read() {
        if (words.isEmpty()) {
            return END;
        }
        String word = words.pop();
        if (flagsEnded) {
            return new ArgToken(Type.WORD, word);
        }
        if (word.equals("--")) {
            flagsEnded = true;
            return read();
        }
        if (word.startsWith("--")) {
            return readLong(word.substring(2));
        }
        if (word.equals("-")) {
            return new ArgToken(Type.WORD, "");
        }
        if (word.startsWith("-")) {
            return readShort(word);
        }
        return new ArgToken(Type.WORD, word);
    }

    private ArgToken readLong(String body) {
        int equalsIndex = body.indexOf('=');
        if (equalsIndex < 0) {
            return new ArgToken(Type.LONG, body);
        }
        lookahead.push(new ArgToken(Type.WORD, body.substring(equalsIndex + 1)));
        return new ArgToken(Type.LONG, body.substring(0, equalsIndex));
    }

    private ArgToken readShort(String word) {
        int letter = word.codePointAt(1);
        String name = Character.toString(letter);
        String restOfWord = word.substring(1 + name.length());
        if (!restOfWord.isEmpty()) {
            if (shortFlagTakesValue.test(letter)) {
                lookahead.push(new ArgToken(Type.WORD, restOfWord));
            } else {
                words.push("-" + restOfWord);
            }
        }
        return new ArgToken(Type.SHORT, name);
    }
}
