package wavetank.sim.scenario.conf;

import java.util.List;
import java.util.Map;

/** A value of a server's configuration file, as the server's own parser sees it. */
sealed interface ConfValue {
    ConfLocation location();

    /** What it is, in a message. */
    String describe();

    /** The same value where a variable stands for it. */
    ConfValue withLocation(ConfLocation other);

    record StringValue(ConfLocation location, String text) implements ConfValue {
        @Override
        public String describe() {
            return "'" + text + "'";
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new StringValue(other, text);
        }
    }

    /** {@code literal}: as the file has it, {@code 1GB} for 1,073,741,824. */
    record IntegerValue(ConfLocation location, long number, String literal) implements ConfValue {
        @Override
        public String describe() {
            return "the number " + literal;
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new IntegerValue(other, number, literal);
        }
    }

    record FloatValue(ConfLocation location, double number) implements ConfValue {
        @Override
        public String describe() {
            return "the number " + number;
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new FloatValue(other, number);
        }
    }

    record BooleanValue(ConfLocation location, boolean value) implements ConfValue {
        @Override
        public String describe() {
            return value ? "true" : "false";
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new BooleanValue(other, value);
        }
    }

    record DateValue(ConfLocation location, String text) implements ConfValue {
        @Override
        public String describe() {
            return "the date " + text;
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new DateValue(other, text);
        }
    }

    record ListValue(ConfLocation location, List<ConfValue> values) implements ConfValue {
        @Override
        public String describe() {
            return "a list";
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new ListValue(other, values);
        }
    }

    /** {@code fields}: by name, in order; of one that is there twice the last. */
    record Block(ConfLocation location, Map<String, Field> fields) implements ConfValue {
        @Override
        public String describe() {
            return "a block { }";
        }

        @Override
        public ConfValue withLocation(ConfLocation other) {
            return new Block(other, fields);
        }
    }

    /** A key and what it says. */
    final class Field {
        private final String name;
        private final ConfLocation location;
        private final ConfValue value;
        private boolean variable;

        Field(String name, ConfLocation location, ConfValue value) {
            this.name = name;
            this.location = location;
            this.value = value;
        }

        String name() {
            return name;
        }

        /** Where the key stands. */
        ConfLocation location() {
            return location;
        }

        ConfValue value() {
            return value;
        }

        /** Whether another value refers to it as a variable: then its name may be any. */
        boolean isVariable() {
            return variable;
        }

        void markReferenced() {
            variable = true;
        }
    }
}
