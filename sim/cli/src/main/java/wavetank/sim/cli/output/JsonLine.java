package wavetank.sim.cli.output;

import java.io.StringWriter;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Formatter for a JSON object on a single, newline-terminated line. */
public final class JsonLine {
    private static final JsonFactory FACTORY = new JsonFactory();

    private JsonLine() {}

    public static String format(Consumer<JsonGenerator> fieldWriter) {
        StringWriter text = new StringWriter();
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            generator.writeStartObject();
            fieldWriter.accept(generator);
            generator.writeEndObject();
        }
        return text.append('\n').toString();
    }
}
