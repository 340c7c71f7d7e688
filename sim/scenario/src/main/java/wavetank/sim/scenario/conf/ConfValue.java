package wavetank.sim.scenario.conf;

import java.util.List;
import java.util.Map;

/** A value in a nats-server configuration file, with the type that the server's parser would assign to it. */
sealed interface ConfValue {
    ConfLocation location();

    /** Describes the value for use in error messages. */
    String describe();

    /** Returns the same value at another location, such as that of a variable reference. */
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

    /** An integer. {@code literal} is its source text, such as {@code 1GB} for 1,073,741,824. */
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

    /** A block of fields in source order. If a key is repeated, the last value wins. */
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

    /** A key-value pair. */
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

        /** Returns the location of the key. */
        ConfLocation location() {
            return location;
        }

        ConfValue value() {
            return value;
        }

        /** Returns whether the field is referenced as a variable, in which case its name need not be a known key. */
        boolean isVariable() {
            return variable;
        }

        void markReferenced() {
            variable = true;
        }
    }
}
