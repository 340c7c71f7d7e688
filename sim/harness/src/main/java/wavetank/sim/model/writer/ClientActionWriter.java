package wavetank.sim.model.writer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.model.ClientAction;

/** Formats the actions of a NATS client. */
final class ClientActionWriter {
    private static final String STREAM = "stream";
    private static final String CONSUMER = "consumer";

    private ClientActionWriter() {}

    /** Returns a map whose only key is the action's kind. */
    static YamlMap toMap(ClientAction action, String defaultAccount) {
        YamlMap entry = new YamlMap();
        if (action instanceof ClientAction.AddStream add) {
            return entry.map(
                    action.kind(),
                    StreamSpecWriter.config(add.config()).string("account", add.account(), defaultAccount));
        } else if (action instanceof ClientAction.UpdateStream update) {
            return entry.map(
                    action.kind(),
                    StreamSpecWriter.config(update.config()).string("account", update.account(), defaultAccount));
        } else if (action instanceof ClientAction.Publish publish) {
            ClientAction.Request message = new ClientAction.Request(
                    publish.account(),
                    publish.subject(),
                    publish.headers(),
                    publish.payload(),
                    publish.via(),
                    publish.timeoutMicros());
            return entry.shorthand(action.kind(), message(message, defaultAccount), "to");
        } else if (action instanceof ClientAction.Request request) {
            return entry.shorthand(action.kind(), message(request, defaultAccount), "to");
        } else if (action instanceof ClientAction.RemoveServer remove) {
            return entry.selector(action.kind(), remove.server());
        } else if (action instanceof ClientAction.TransferLeadership transfer) {
            YamlMap map = new YamlMap().string("group", transfer.group().text()).string("to", transfer.to());
            return entry.shorthand(action.kind(), map, "group");
        } else if (action instanceof ClientAction.OnConsumer onConsumer) {
            return entry.shorthand(action.kind(), onConsumer(onConsumer), CONSUMER);
        }
        return entry.shorthand(action.kind(), onStream((ClientAction.OnStream) action), STREAM);
    }

    private static YamlMap onStream(ClientAction.OnStream action) {
        YamlMap map = new YamlMap().string(STREAM, action.stream());
        if (action instanceof ClientAction.PurgeStream purge) {
            map.string("filter", purge.filter(), "").integer("keep", purge.keep(), 0);
        } else if (action instanceof ClientAction.DeleteMessage delete) {
            map.yaml("sequence", Long.toString(delete.sequence()));
        } else if (action instanceof ClientAction.ScaleStream scale) {
            map.yaml("replicas", Integer.toString(scale.replicas()));
        } else if (action instanceof ClientAction.MoveStream move) {
            map.string("from", move.from()).string("cluster", move.cluster()).strings("tags", move.tags());
        } else if (action instanceof ClientAction.RemovePeer remove) {
            map.selector("server", remove.server());
        }
        return map;
    }

    private static YamlMap onConsumer(ClientAction.OnConsumer action) {
        if (action instanceof ClientAction.AddConsumer add) {
            return new YamlMap().string(STREAM, add.stream()).putAll(StreamSpecWriter.config(add.config()));
        } else if (action instanceof ClientAction.UpdateConsumer update) {
            return new YamlMap().string(STREAM, update.stream()).putAll(StreamSpecWriter.config(update.config()));
        }
        YamlMap map = new YamlMap().string(CONSUMER, action.group().text());
        if (action instanceof ClientAction.Fetch fetch) {
            map.integer("batch", fetch.batch(), 1).duration("wait", fetch.waitMicros(), 0);
        } else if (action instanceof ClientAction.Ack ack) {
            map.yaml("sequence", Long.toString(ack.sequence()))
                    .integer("delivery", ack.delivery(), 0)
                    .keyword("type", ack.type(), ClientAction.AckType.ACK)
                    .duration("delay", ack.delayMicros(), 0);
        }
        return map;
    }

    private static YamlMap message(ClientAction.Request message, String defaultAccount) {
        return new YamlMap()
                .string("to", message.subject())
                .putAll(payload(message.payload()))
                .putAll(headers(message.headers()))
                .string("account", message.account(), defaultAccount)
                .string("connect to", message.via())
                .duration("timeout", message.timeoutMicros(), ClientAction.DEFAULT_TIMEOUT_MICROS);
    }

    /** Formats a payload as text if it is UTF-8 text, and otherwise as Base64. Trailing zeros are given as a size. */
    private static YamlMap payload(Payload payload) {
        byte[] bytes = payload.toBytes();
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] == 0) {
            length--;
        }
        byte[] content = Arrays.copyOf(bytes, length);
        String text = new String(content, StandardCharsets.UTF_8);
        boolean isText = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), content)
                && text.chars().noneMatch(c -> c < ' ' && !Character.isWhitespace(c));
        YamlMap map = isText
                ? new YamlMap().string("payload", text, "")
                : new YamlMap().string("base64", Base64.getEncoder().encodeToString(content));
        return map.size("size", bytes.length, length);
    }

    private static YamlMap headers(Headers headers) {
        Map<String, String> byName = new LinkedHashMap<>();
        headers.fields().forEach(field -> byName.put(field.name(), field.value()));
        return byName.size() == headers.fields().size()
                ? new YamlMap().stringMap("headers", byName)
                : new YamlMap().list("headers", headers.fields(), field -> new YamlMap()
                        .string(field.name(), field.value())
                        .flow());
    }
}
