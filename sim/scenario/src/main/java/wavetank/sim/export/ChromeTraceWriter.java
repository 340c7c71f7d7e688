package wavetank.sim.export;

import java.io.StringWriter;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writer for the Chrome trace event format, one event per line. Times are in µs; process and track numbers start at 1.
 */
final class ChromeTraceWriter {
    private static final JsonFactory FACTORY =
            JsonFactory.builder().rootValueSeparator(",\n").build();

    private final StringWriter text = new StringWriter();
    private final JsonGenerator json;

    ChromeTraceWriter() {
        text.write("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n");
        this.json = FACTORY.createGenerator(ObjectWriteContext.empty(), text);
    }

    String finish() {
        json.close();
        return text + "\n]}\n";
    }

    private void writeEvent(String phase, String name, int process, Consumer<JsonGenerator> fields) {
        json.writeStartObject();
        json.writeStringProperty("ph", phase);
        json.writeStringProperty("name", name);
        json.writeNumberProperty("pid", process);
        fields.accept(json);
        json.writeEndObject();
    }

    private static void writePosition(JsonGenerator event, int track, long time) {
        event.writeNumberProperty("tid", track);
        event.writeNumberProperty("ts", time);
    }

    private static void writeArgument(JsonGenerator event, String name, long value) {
        event.writeObjectPropertyStart("args");
        event.writeNumberProperty(name, value);
        event.writeEndObject();
    }

    /** Names a process. Processes are displayed in numeric order. */
    void nameProcess(int process, String name) {
        writeEvent("M", "process_name", process, event -> writeNameArgument(event, name));
        writeEvent("M", "process_sort_index", process, event -> writeArgument(event, "sort_index", process));
    }

    /** Names a track. Tracks are displayed in numeric order. */
    void nameTrack(int process, int track, String name) {
        writeEvent("M", "thread_name", process, event -> {
            event.writeNumberProperty("tid", track);
            writeNameArgument(event, name);
        });
        writeEvent("M", "thread_sort_index", process, event -> {
            event.writeNumberProperty("tid", track);
            writeArgument(event, "sort_index", track);
        });
    }

    private static void writeNameArgument(JsonGenerator event, String name) {
        event.writeObjectPropertyStart("args");
        event.writeStringProperty("name", name);
        event.writeEndObject();
    }

    /**
     * Writes a named slice. Slices on one track must not overlap. The Raft {@code term} is written as an argument
     * unless it is 0.
     */
    void slice(int process, int track, String name, StateHistory.Span<?> span, long term) {
        writeEvent("X", name, process, event -> {
            writePosition(event, track, span.from());
            event.writeNumberProperty("dur", span.to() - span.from());
            if (term > 0) {
                writeArgument(event, "term", term);
            }
        });
    }

    /** Writes an instant event. */
    void instant(int process, int track, long time, String name) {
        writeEvent("i", name, process, event -> {
            writePosition(event, track, time);
            event.writeStringProperty("s", "t");
        });
    }

    /** Writes one end of a flow arrow between two slices. Both ends share the {@code id}. */
    void flow(boolean isEnd, int id, String name, int process, int track, long time) {
        writeEvent(isEnd ? "f" : "s", name, process, event -> {
            writePosition(event, track, time);
            event.writeStringProperty("cat", "vote");
            event.writeNumberProperty("id", id);
            if (isEnd) {
                event.writeStringProperty("bp", "e");
            }
        });
    }

    /** Writes a counter value that applies from the given time on. */
    void counter(int process, String counterName, String seriesName, long time, long value) {
        writeEvent("C", counterName, process, event -> {
            event.writeNumberProperty("ts", time);
            writeArgument(event, seriesName, value);
        });
    }
}
