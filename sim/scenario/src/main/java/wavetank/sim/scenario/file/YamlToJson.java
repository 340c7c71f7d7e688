package wavetank.sim.scenario.file;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import wavetank.sim.scenario.yaml.YamlNode;

/** Converter from YAML nodes to JSON. Scalars are typed according to the YAML core schema. */
final class YamlToJson {
    private static final JsonFactory FACTORY = new JsonFactory();

    private YamlToJson() {}

    static String convert(YamlNode value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            write(json, value);
        }
        return text.toString();
    }

    private static void write(JsonGenerator json, YamlNode value) {
        if (value.isMap()) {
            json.writeStartObject();
            for (YamlNode.Pair pair : value.pairs()) {
                json.writeName(pair.key().keyText());
                write(json, pair.value());
            }
            json.writeEndObject();
        } else if (value.isList()) {
            json.writeStartArray();
            value.list().forEach(item -> write(json, item));
            json.writeEndArray();
        } else if (value.isNull()) {
            json.writeNull();
        } else {
            writeScalar(json, value);
        }
    }

    private static void writeScalar(JsonGenerator json, YamlNode value) {
        String text = value.text();
        switch (value.tag()) {
            case "bool" -> json.writeBoolean(Boolean.parseBoolean(text));
            case "int" -> writeInteger(json, value, text);
            case "float" -> writeDecimal(json, value, text);
            default -> json.writeString(text);
        }
    }

    private static void writeInteger(JsonGenerator json, YamlNode value, String text) {
        try {
            if (text.startsWith("0x")) {
                json.writeNumber(new BigInteger(text.substring(2), 16));
            } else if (text.startsWith("0o")) {
                json.writeNumber(new BigInteger(text.substring(2), 8));
            } else {
                json.writeNumber(new BigInteger(text));
            }
        } catch (NumberFormatException e) {
            throw value.error("invalid number '" + text + "'");
        }
    }

    private static void writeDecimal(JsonGenerator json, YamlNode value, String text) {
        try {
            json.writeNumber(new BigDecimal(text));
        } catch (NumberFormatException e) {
            throw value.error("'" + text + "' is not a valid JSON number");
        }
    }
}
