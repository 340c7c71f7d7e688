package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.Field;

/** The keys that a configuration block accepts and how the simulator treats each of them. Keys are case-insensitive. */
final class ConfSection {
    /** The simulator's level of support for a key. */
    enum Support {
        SIMULATED,
        /** Accepted silently, because it cannot affect a simulation. */
        IGNORED,
        /** Accepted with a warning. */
        NOT_SIMULATED
    }

    /**
     * The definition of one key. {@code names} lists the canonical name first, then the aliases. For a key that is not
     * simulated, {@code fallback} describes what the simulator does instead.
     */
    record KeySpec(List<String> names, ConfType type, Support support, String fallback) {
        String name() {
            return names.get(0);
        }
    }

    private final String name;
    private final List<KeySpec> keys = new ArrayList<>();
    private final Map<String, KeySpec> byName = new LinkedHashMap<>();

    /** Creates a section. {@code name} identifies the block in messages and documentation. */
    ConfSection(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    List<KeySpec> keys() {
        return keys;
    }

    /** Adds simulated keys. The aliases of a key are separated by {@code |}. */
    ConfSection simulated(ConfType type, String... keyNames) {
        return add(type, Support.SIMULATED, "", keyNames);
    }

    /** Adds keys that cannot affect a simulation. */
    ConfSection ignored(ConfType type, String... keyNames) {
        return add(type, Support.IGNORED, "", keyNames);
    }

    /** Adds keys that are not simulated. {@code fallback} describes what the simulator does. */
    ConfSection notSimulated(ConfType type, String fallback, String... keyNames) {
        return add(type, Support.NOT_SIMULATED, fallback, keyNames);
    }

    private ConfSection add(ConfType type, Support support, String fallback, String... keyNames) {
        for (String keyName : keyNames) {
            KeySpec key = new KeySpec(List.of(keyName.split("\\|")), type, support, fallback);
            keys.add(key);
            key.names().forEach(n -> byName.put(n, key));
        }
        return this;
    }

    /** Validates a block and returns its values. If a key appears under two aliases, the last value wins. */
    SectionValues read(Block block, ConfWarnings warnings) {
        Map<String, ConfValue> values = new LinkedHashMap<>();
        for (Field field : block.fields().values()) {
            KeySpec key = byName.get(field.name().toLowerCase(Locale.ROOT));
            if (key != null) {
                key.type().checkValue(field.name(), field.value());
                values.put(key.name(), field.value());
                addWarnings(field, key, warnings);
            } else if (!field.isVariable()) {
                throw field.location()
                        .error("unknown key '" + field.name() + "' in section '" + name + "'" + hint(field.name()));
            }
        }
        return new SectionValues(block.location(), values);
    }

    private static void addWarnings(Field field, KeySpec key, ConfWarnings warnings) {
        if (key.support() == Support.NOT_SIMULATED && !isBooleanFalse(field.value())) {
            warnings.add(field.location(), "'" + key.name() + "' is not simulated: " + key.fallback());
        } else if (key.type() == ConfType.DURATION && field.value() instanceof ConfValue.IntegerValue integer) {
            String unit = integer.literal().replaceAll("[0-9]", "");
            warnings.add(
                    field.location(),
                    "'" + key.name() + ": " + integer.literal() + "' means " + integer.number() + " seconds"
                            + (unit.isEmpty() ? "" : "; write \"" + integer.literal() + "\" in quotes for a duration"));
        }
    }

    private static boolean isBooleanFalse(ConfValue value) {
        return value instanceof ConfValue.BooleanValue flag && !flag.value();
    }

    private String hint(String unknownKey) {
        if (unknownKey.endsWith("{") || unknownKey.endsWith("[")) {
            return " (add a space before '" + unknownKey.charAt(unknownKey.length() - 1) + "')";
        }
        return SpellingSuggester.didYouMean(unknownKey, byName.keySet());
    }

    /** The values of a block, by canonical key name. */
    record SectionValues(ConfLocation location, Map<String, ConfValue> values) {
        Optional<ConfValue> find(String key) {
            return Optional.ofNullable(values.get(key));
        }

        Optional<String> string(String key) {
            return find(key).map(value -> ((ConfValue.StringValue) value).text());
        }

        Optional<Block> block(String key) {
            return find(key).map(Block.class::cast);
        }

        Optional<Long> integer(String key) {
            return find(key).map(value -> ((ConfValue.IntegerValue) value).number());
        }

        Optional<Long> bytes(String key) {
            return find(key).map(ConfType::bytes);
        }

        Optional<Long> micros(String key) {
            return find(key).map(ConfType::micros);
        }

        Optional<Boolean> bool(String key) {
            return find(key).map(value -> ((ConfValue.BooleanValue) value).value());
        }

        List<String> strings(String key) {
            return find(key).map(ConfType::strings).orElse(List.of());
        }

        /** Returns the location of the key's value, or of the block if the key is absent. */
        ConfLocation location(String key) {
            return find(key).map(ConfValue::location).orElse(location);
        }
    }
}
