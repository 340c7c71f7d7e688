package wavetank.sim.scenario.file;

import java.io.StringWriter;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.NodeSchema;

/**
 * Generates the JSON Schema (draft 07) for scenario files from the parser's key definitions. The schema is more lenient
 * than the parser: it checks keys, keywords and ranges, but not the syntax inside strings.
 */
public final class SchemaWriter {
    private final JsonGenerator json;

    private SchemaWriter(JsonGenerator json) {
        this.json = json;
    }

    /** Returns the schema as JSON. */
    public static String schema() {
        StringWriter text = new StringWriter();
        ObjectWriteContext indented = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                return new DefaultPrettyPrinter();
            }

            @Override
            public boolean hasPrettyPrinter() {
                return true;
            }
        };
        try (JsonGenerator json = new JsonFactory().createGenerator(indented, text)) {
            new SchemaWriter(json).writeDocument();
        }
        return text.append('\n').toString();
    }

    private void writeDocument() {
        json.writeStartObject();
        json.writeStringProperty("$schema", "http://json-schema.org/draft-07/schema#");
        json.writeStringProperty("title", "wavetank scenario");
        writeFields(ScenarioSchema.SCENARIO.schema());
        json.writeEndObject();
    }

    private void writeObject(NodeSchema schema) {
        json.writeStartObject();
        writeFields(schema);
        json.writeEndObject();
    }

    private void writeFields(NodeSchema schema) {
        if (schema instanceof NodeSchema.Text text) {
            writeText(text);
        } else if (schema instanceof NodeSchema.IntegerRange integer) {
            json.writeStringProperty("type", "integer");
            json.writeNumberProperty("minimum", integer.min());
            json.writeNumberProperty("maximum", integer.max());
        } else if (schema instanceof NodeSchema.DecimalRange decimal) {
            json.writeStringProperty("type", "number");
            json.writeNumberProperty("minimum", decimal.min());
            json.writeNumberProperty("maximum", decimal.max());
        } else if (schema instanceof NodeSchema.YesNo) {
            writeStrings("enum", List.of("yes", "no"), true);
        } else if (schema instanceof NodeSchema.ListOf items) {
            json.writeStringProperty("type", "array");
            json.writeName("items");
            writeObject(items.item());
        } else if (schema instanceof NodeSchema.AnyOf anyOf) {
            json.writeArrayPropertyStart("anyOf");
            anyOf.alternatives().forEach(this::writeObject);
            json.writeEndArray();
        } else if (schema instanceof NodeSchema.Map map) {
            writeMap(map);
        }
    }

    private void writeText(NodeSchema.Text text) {
        if (!text.keywords().isEmpty()) {
            writeStrings("enum", text.keywords(), false);
            return;
        }
        json.writeArrayPropertyStart("type");
        List.of("string", "number", "boolean").forEach(json::writeString);
        json.writeEndArray();
        if (!text.examples().isEmpty()) {
            writeStrings("examples", text.examples(), false);
        }
    }

    /** Writes a string array, followed by {@code true} and {@code false} if {@code includeBooleans} is set. */
    private void writeStrings(String name, List<String> values, boolean includeBooleans) {
        json.writeArrayPropertyStart(name);
        values.forEach(json::writeString);
        if (includeBooleans) {
            json.writeBoolean(true);
            json.writeBoolean(false);
        }
        json.writeEndArray();
    }

    private void writeMap(NodeSchema.Map map) {
        json.writeStringProperty("type", "object");
        json.writeObjectPropertyStart("properties");
        for (Key<?> key : map.keys()) {
            json.writeObjectPropertyStart(key.name());
            json.writeStringProperty("description", key.description());
            writeFields(key.parser().schema());
            json.writeEndObject();
        }
        json.writeEndObject();
        map.patternKeys().ifPresent(patternKeys -> {
            json.writeObjectPropertyStart("patternProperties");
            json.writeName("^" + patternKeys.pattern() + "$");
            writeObject(patternKeys.parser().schema());
            json.writeEndObject();
        });
        List<String> required =
                map.keys().stream().filter(Key::required).map(Key::name).toList();
        if (!required.isEmpty()) {
            writeStrings("required", required, false);
        }
        json.writeBooleanProperty("additionalProperties", false);
    }
}
