package wavetank.sim.json.natscli;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.JsonObject;

/**
 * An untyped view of a received advisory or metric. Fields are addressed by a path of names; a missing field reads as
 * Go's zero value.
 */
public final class EventMessage {
    private final JsonObject body;

    private EventMessage(JsonObject body) {
        this.body = body;
    }

    /**
     * Parses an event.
     *
     * @throws wavetank.sim.gocompat.JsonException if the payload is not a JSON object
     */
    public static EventMessage read(Payload payload) {
        return new EventMessage(JsonObject.parse(payload.toBytes()));
    }

    /** Returns the schema name, or an empty string if the event has none. */
    public String type() {
        return body.string("type");
    }

    public String id() {
        return body.string("id");
    }

    public Instant time() {
        return time("timestamp");
    }

    public String string(String... path) {
        return parentOf(path).string(path[path.length - 1]);
    }

    public long number(String... path) {
        return parentOf(path).number(path[path.length - 1]);
    }

    public boolean bool(String name) {
        return body.bool(name);
    }

    public Instant time(String name) {
        return body.time(name);
    }

    /** Returns the objects in an array field. */
    public List<EventMessage> objects(String name) {
        return body.objects(name).stream().map(EventMessage::new).toList();
    }

    private JsonObject parentOf(String... path) {
        JsonObject object = body;
        for (int i = 0; i < path.length - 1; i++) {
            object = object.objectOrEmpty(path[i]);
        }
        return object;
    }
}
