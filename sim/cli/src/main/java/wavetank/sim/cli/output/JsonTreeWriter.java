package wavetank.sim.cli.output;

import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** JSON writer for trees of maps, lists, strings, numbers and booleans. */
public final class JsonTreeWriter {
    private JsonTreeWriter() {}

    public static void writeFields(JsonGenerator out, Map<?, ?> map) {
        map.forEach((key, value) -> {
            out.writeName(String.valueOf(key));
            writeValue(out, value);
        });
    }

    private static void writeValue(JsonGenerator out, Object value) {
        if (value instanceof Map<?, ?> map) {
            out.writeStartObject();
            writeFields(out, map);
            out.writeEndObject();
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            list.forEach(item -> writeValue(out, item));
            out.writeEndArray();
        } else if (value instanceof Boolean flag) {
            out.writeBoolean(flag);
        } else if (value instanceof Number number) {
            out.writeNumber(number.longValue());
        } else {
            out.writeString(String.valueOf(value));
        }
    }
}
