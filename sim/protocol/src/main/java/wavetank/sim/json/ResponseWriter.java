package wavetank.sim.json;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.MonitorData;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoText;

/** Server-side serializer for responses, with the field order and omitted fields of nats-server 2.14. */
public final class ResponseWriter {
    /** The prefix of every {@code type} value. */
    static final String TYPE_PREFIX = "io.nats.jetstream.api.v1.";

    private static final String PAUSE_RESPONSE_TYPE = "consumer_pause_response";

    private static final String RESTORE_RESPONSE_TYPE = "stream_restore_response";

    /** The {@code type} of each response whose other fields are exactly the components of its record. */
    private static final Map<Class<?>, String> TYPE_BY_RESPONSE_CLASS = Map.of(
            ApiResponse.StreamNames.class, "stream_names_response",
            ApiResponse.StreamList.class, "stream_list_response",
            ApiResponse.ConsumerNames.class, "consumer_names_response",
            ApiResponse.ConsumerList.class, "consumer_list_response",
            ApiResponse.Backup.class, "stream_snapshot_response",
            ApiResponse.Restore.class, RESTORE_RESPONSE_TYPE,
            ApiResponse.Unpinned.class, "consumer_unpin_response");

    private ResponseWriter() {}

    /** Returns the message body of a response. */
    public static Payload write(ApiResponse response) {
        if (response instanceof ApiResponse.PubAck ack) {
            return Payload.of(formatPubAck(ack));
        }
        if (response instanceof ApiResponse.AdvisoryEvent event) {
            return AdvisoryJson.write(event.event());
        }
        return Payload.of(GoJsonWriter.object(out -> writeFields(out, response)));
    }

    private static void writeFields(GoJsonWriter out, ApiResponse response) {
        if (response instanceof ApiResponse.Jsz || response instanceof ApiResponse.Statsz) {
            ApiJson.writeFields(out, response);
        } else if (response instanceof ApiResponse.Monitor monitor) {
            writeMonitor(out, monitor);
        } else if (response instanceof ApiResponse.SystemError error) {
            writeSystemError(out, error);
        } else if (response instanceof ApiResponse.PubFailed failed) {
            ApiJson.write(out, "error", failed.error());
            out.string("stream", failed.stream());
            out.number("seq", 0);
        } else if (!tryWriteFlowControl(out, response)) {
            writeJetStreamApiResponse(out, response);
        }
    }

    /** Writes a flow control message of a fast batch publish, or returns false if the response is not one. */
    private static boolean tryWriteFlowControl(GoJsonWriter out, ApiResponse response) {
        if (response instanceof ApiResponse.FlowAck ack) {
            out.string("type", "ack");
            out.number("seq", ack.seq());
            out.number("msgs", ack.messages());
        } else if (response instanceof ApiResponse.FlowGap gap) {
            out.string("type", "gap");
            out.number("last_seq", gap.expected());
            out.number("seq", gap.seq());
        } else if (response instanceof ApiResponse.FlowError error) {
            out.string("type", "err");
            out.number("seq", error.seq());
            ApiJson.write(out, "error", error.error());
        } else {
            return false;
        }
        return true;
    }

    /** Returns monitoring data as compact JSON, without the server envelope. */
    public static Payload write(MonitorData data) {
        return Payload.of(GoJsonWriter.object(out -> MonitorDataJson.write(out, data)));
    }

    /** Writes a monitoring response. IDZ is the only one without the server envelope. */
    private static void writeMonitor(GoJsonWriter out, ApiResponse.Monitor monitor) {
        if (monitor.data() instanceof MonitorData.Identity identity) {
            MonitorDataJson.write(out, identity);
            return;
        }
        ApiJson.write(out, "server", monitor.server());
        if (!(monitor.data() instanceof MonitorData.NoData)) {
            out.object("data", nested -> MonitorDataJson.write(nested, monitor.data()));
        }
    }

    private static void writeSystemError(GoJsonWriter out, ApiResponse.SystemError error) {
        ApiJson.write(out, "server", error.server());
        if (error.nullData()) {
            out.nullValue("data");
        }
        out.object("error", nested -> {
            nested.number("code", error.code());
            nested.stringUnlessEmpty("description", error.description());
        });
    }

    /** Writes a {@code $JS.API} response, which starts with its type. */
    private static void writeJetStreamApiResponse(GoJsonWriter out, ApiResponse response) {
        if (response instanceof ApiResponse.Failed failed) {
            writeFailed(out, failed);
        } else if (response instanceof ApiResponse.Stream stream) {
            writeType(out, stream.type());
            Page page = stream.page();
            if (page != null) {
                ApiJson.writeFields(out, page);
            }
            ApiJson.writeFields(out, stream.info());
            out.boolUnlessFalse("did_create", stream.didCreate());
        } else if (response instanceof ApiResponse.Consumer consumer) {
            writeType(out, consumer.type());
            ConsumerInfoJson.write(out, consumer.info());
        } else if (response instanceof ApiResponse.Success success) {
            writeType(out, success.type());
            out.bool("success", true);
        } else if (response instanceof ApiResponse.Initiated initiated) {
            writeType(out, initiated.type());
            out.bool("initiated", true);
        } else if (response instanceof ApiResponse.Purged purged) {
            writeType(out, "stream_purge_response");
            out.bool("success", true);
            out.number("purged", purged.purged());
        } else if (response instanceof ApiResponse.StoredMessage message) {
            writeType(out, "stream_msg_get_response");
            out.object("message", nested -> writeMessage(nested, message));
        } else if (response instanceof ApiResponse.ConsumerPause pause) {
            writeType(out, PAUSE_RESPONSE_TYPE);
            writePause(out, pause);
        } else if (response instanceof ApiResponse.ConsumerReset reset) {
            writeType(out, "consumer_reset_response");
            ConsumerInfoJson.write(out, reset.info());
            out.number("reset_seq", reset.seq());
        } else if (response instanceof ApiResponse.Account account) {
            writeType(out, "account_info_response");
            ApiJson.writeFields(out, account.info());
        } else {
            writeType(out, Objects.requireNonNull(TYPE_BY_RESPONSE_CLASS.get(response.getClass())));
            ApiJson.writeFields(out, response);
        }
    }

    private static void writePause(GoJsonWriter out, ApiResponse.ConsumerPause pause) {
        out.bool("paused", pause.remainingNanos() > 0);
        out.time("pause_until", pause.until());
        out.numberUnlessZero("pause_remaining", pause.remainingNanos());
    }

    /**
     * Writes an error response. Like nats-server, it also writes the paging fields and the zero values of the fields
     * that this response type never omits.
     */
    private static void writeFailed(GoJsonWriter out, ApiResponse.Failed failed) {
        writeType(out, failed.type());
        ApiJson.write(out, "error", failed.error());
        Page reportedPage = failed.page();
        Page page = reportedPage == null ? Page.NONE : reportedPage;
        switch (failed.type()) {
            case "stream_names_response" -> writePaged(out, page, nested -> nested.nullValue("streams"));
            case "stream_list_response" -> writePaged(out, page, nested -> nested.strings("streams", List.of()));
            case "consumer_names_response", "consumer_list_response" ->
                writePaged(out, page, nested -> nested.strings("consumers", List.of()));
            case "stream_info_response" -> ApiJson.writeFields(out, page);
            case "stream_purge_response" -> out.number("purged", 0);
            case RESTORE_RESPONSE_TYPE -> out.string("deliver_subject", "");
            case "consumer_reset_response" -> out.number("reset_seq", 0);
            case PAUSE_RESPONSE_TYPE -> writePause(out, new ApiResponse.ConsumerPause(ApiTime.ZERO, 0));
            default -> {
                // Other responses have no fields besides the error.
            }
        }
    }

    private static void writePaged(GoJsonWriter out, Page page, Consumer<GoJsonWriter> listWriter) {
        ApiJson.writeFields(out, page);
        listWriter.accept(out);
    }

    private static void writeType(GoJsonWriter out, String type) {
        out.string("type", TYPE_PREFIX + type);
    }

    static void writeMessage(GoJsonWriter out, ApiResponse.StoredMessage message) {
        out.string("subject", message.subject());
        out.number("seq", message.seq());
        if (!message.headers().isEmpty()) {
            out.string("hdrs", base64(headerBlock(message.headers())));
        }
        if (message.data().size() > 0) {
            out.string("data", base64(message.data().toBytes()));
        }
        out.time("time", message.time());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] headerBlock(Headers headers) {
        StringBuilder block = new StringBuilder("NATS/1.0\r\n");
        headers.fields().forEach(field -> block.append(field.name())
                .append(": ")
                .append(field.value())
                .append("\r\n"));
        return block.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Formats a PubAck. nats-server builds it by string concatenation, with a space before {@code true} (NATS
     * {@code processJetStreamMsg}).
     */
    private static String formatPubAck(ApiResponse.PubAck ack) {
        String domain = ack.domain().isEmpty() ? "" : ",\"domain\":" + GoText.quote(ack.domain());
        String duplicate = ack.duplicate() ? ",\"duplicate\": true" : "";
        String batch =
                ack.batch().isEmpty() ? "" : ",\"batch\":" + GoText.quote(ack.batch()) + ",\"count\":" + ack.count();
        String value = ack.value().isEmpty() ? "" : ",\"val\":" + GoText.quote(ack.value());
        return "{\"stream\":" + GoText.quote(ack.stream()) + domain + ",\"seq\":" + ack.seq() + value + duplicate
                + batch + "}";
    }
}
