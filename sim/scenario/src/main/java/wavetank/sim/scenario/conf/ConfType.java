package wavetank.sim.scenario.conf;

import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.BooleanValue;
import wavetank.sim.scenario.conf.ConfValue.IntegerValue;
import wavetank.sim.scenario.conf.ConfValue.ListValue;
import wavetank.sim.scenario.conf.ConfValue.StringValue;

/** The value types that nats-server expects for its options (NATS {@code opts.go}). */
enum ConfType {
    STRING("a string") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof StringValue;
        }
    },
    INTEGER("an integer") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof IntegerValue;
        }
    },
    BOOLEAN("true or false") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof BooleanValue;
        }
    },
    /** A duration string or, for backward compatibility, a number of seconds. */
    DURATION("a quoted duration such as \"2m\"") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof StringValue || value instanceof IntegerValue;
        }

        @Override
        void validate(ConfValue value) {
            micros(value);
        }
    },
    /** A duration that must be given as a string. */
    QUOTED_DURATION("a quoted duration such as \"2m\"") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof StringValue;
        }

        @Override
        void validate(ConfValue value) {
            micros(value);
        }
    },
    SIZE("a size such as 1GB") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof IntegerValue || value instanceof StringValue;
        }

        @Override
        void validate(ConfValue value) {
            bytes(value);
        }
    },
    STRINGS("a string or a list of strings") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof StringValue
                    || (value instanceof ListValue items
                            && items.values().stream().allMatch(StringValue.class::isInstance));
        }
    },
    URL("a URL such as nats://n1:6222") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof StringValue text
                    && URL_PATTERN.matcher(text.text().strip()).matches();
        }
    },
    /** A port, or {@code host:port}. */
    ADDRESS("a port or HOST:PORT") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof IntegerValue
                    || (value instanceof StringValue text
                            && HOST_AND_PORT.matcher(text.text()).matches());
        }
    },
    BLOCK("a block { }") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof Block;
        }
    },
    LIST("a list [ ]") {
        @Override
        boolean matches(ConfValue value) {
            return value instanceof ListValue;
        }
    },
    ANY("anything") {
        @Override
        boolean matches(ConfValue value) {
            return true;
        }
    };

    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[[^]]*]|[^:]*):-?[0-9]{1,9}");
    private static final Pattern URL_PATTERN =
            Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*://([^\\s/]*@)?(\\[[^]\\s]*]|[A-Za-z0-9._-]*)(:[0-9]*)?(/\\S*)?");
    private static final Pattern SIZE_TEXT = Pattern.compile("-?[0-9]{1,18}[KMGT]|");

    private final String description;

    ConfType(String description) {
        this.description = description;
    }

    abstract boolean matches(ConfValue value);

    /** Validates the contents of a value that has the right type. */
    void validate(ConfValue value) {}

    /** Throws if the value has the wrong type or invalid contents. */
    void checkValue(String key, ConfValue value) {
        if (!matches(value)) {
            throw value.location().error("'" + key + "' must be " + description + ", but is " + value.describe());
        }
        validate(value);
    }

    /** Returns the port of an address. */
    static int port(ConfValue value) {
        String text =
                value instanceof IntegerValue integer ? Long.toString(integer.number()) : ((StringValue) value).text();
        return (int) Long.parseLong(text.substring(text.lastIndexOf(':') + 1));
    }

    /** Converts a duration to µs. A plain number means seconds. */
    static long micros(ConfValue value) {
        if (value instanceof IntegerValue integer) {
            return Math.min(integer.number(), Long.MAX_VALUE / Micros.SECOND) * Micros.SECOND;
        }
        try {
            return DurationFormat.parse(((StringValue) value).text());
        } catch (SyntaxException e) {
            throw error(value, e);
        }
    }

    private static ScenarioException error(ConfValue value, SyntaxException e) {
        return value.location().error(String.valueOf(e.getMessage()));
    }

    /**
     * Converts a size to bytes. The suffixes K, M, G and T are powers of 1,024 in a quoted string and powers of 1,000
     * otherwise.
     */
    static long bytes(ConfValue value) {
        if (value instanceof IntegerValue integer) {
            return integer.number();
        }
        String text = ((StringValue) value).text();
        if (!SIZE_TEXT.matcher(text).matches()) {
            throw value.location()
                    .error("invalid size '" + text
                            + "': expected \"512M\" or \"1G\" with quotes, or 512MB or 1GB without");
        }
        if (text.isEmpty()) {
            return 0;
        }
        int last = text.length() - 1;
        return Long.parseLong(text.substring(0, last)) << 10 * ("KMGT".indexOf(text.charAt(last)) + 1);
    }

    /** Converts a string or a list of strings to a list. */
    static List<String> strings(ConfValue value) {
        return value instanceof ListValue items
                ? items.values().stream().map(v -> ((StringValue) v).text()).toList()
                : List.of(((StringValue) value).text());
    }
}
