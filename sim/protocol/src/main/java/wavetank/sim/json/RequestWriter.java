package wavetank.sim.json;

import java.time.Instant;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;

/**
 * Client-side serializer for request bodies. Unless a method states otherwise, it orders and omits fields as the
 * {@code nats} CLI v0.4.0 does.
 */
public final class RequestWriter {
    private RequestWriter() {}

    /**
     * Returns the body of a request. {@link ApiRequest.Empty} yields no bytes; {@link ApiRequest.StepDown} yields at
     * least <code>{}</code>.
     */
    public static Payload write(ApiRequest request) {
        if (request instanceof ApiRequest.Empty) {
            return Payload.EMPTY;
        }
        return Payload.of(GoJsonWriter.object(out -> writeFields(out, request)));
    }

    /** Returns the body of a consumer pause request. */
    public static Payload consumerPause(Instant time) {
        return Payload.of(GoJsonWriter.object(out -> out.time("pause_until", time)));
    }

    /**
     * Returns the body of a stream backup request.
     *
     * @param checkMessages whether the server should verify message checksums first
     */
    public static Payload backup(ApiRequest.StreamBackup request, boolean checkMessages) {
        return Payload.of(GoJsonWriter.object(out -> {
            ApiJson.writeFields(out, request);
            out.boolUnlessFalse("jsck", checkMessages);
        }));
    }

    /** Returns the body of a consumer create request as nats.go writes it, with fewer fields than the CLI's own. */
    public static Payload natsGoConsumerCreate(String stream, ConsumerConfig config, String action) {
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("stream_name", stream);
            out.object("config", nested -> NatsGoJson.writeConsumer(nested, config));
            out.string("action", action);
        }));
    }

    /** Returns the body of a consumer create request as the legacy nats.go API writes it, without an action. */
    public static Payload natsGoLegacyConsumerCreate(String stream, ConsumerConfig config) {
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("stream_name", stream);
            out.object("config", nested -> NatsGoJson.writeConsumer(nested, config));
        }));
    }

    /** Returns the body of a stream create or update request as nats.go writes it. */
    public static Payload natsGoStreamConfig(StreamConfig config) {
        return Payload.of(GoJsonWriter.object(out -> NatsGoJson.writeStream(out, config)));
    }

    /** Returns the body that a server sends to create the consumer for a mirror or source. */
    public static Payload sourceConsumerCreate(ApiRequest.ConsumerCreate request) {
        return Payload.of(GoJsonWriter.object(out -> ApiJson.writeFields(out, request)));
    }

    private static void writeFields(GoJsonWriter out, ApiRequest request) {
        if (request instanceof ApiRequest.StreamCreate create) {
            NatsCliJson.writeStreamConfig(out, create.config());
            out.boolUnlessFalse("pedantic", create.pedantic());
        } else if (request instanceof ApiRequest.StreamUpdate update) {
            NatsCliJson.writeStreamConfig(out, update.config());
            out.boolUnlessFalse("pedantic", update.pedantic());
        } else if (request instanceof ApiRequest.ConsumerCreate create) {
            out.string("stream_name", create.stream());
            out.object("config", nested -> NatsCliJson.writeConsumerConfig(nested, create.config()));
            out.string("action", create.action());
            out.boolUnlessFalse("pedantic", create.pedantic());
        } else if (request instanceof ApiRequest.Jsz jsz) {
            ApiJson.writeFields(out, jsz.options());
            ApiJson.writeFields(out, jsz.filter());
        } else if (request instanceof ApiRequest.Monitor monitor) {
            MonitorRequestJson.write(out, monitor);
        } else if (request instanceof ApiRequest.Statsz statsz) {
            ApiJson.writeFields(out, statsz.filter());
        } else if (request instanceof ApiRequest.Next next) {
            writePullRequest(out, next);
        } else if (request instanceof ApiRequest.MessageGet get) {
            writeMessageGet(out, get);
        } else if (request instanceof ApiRequest.StepDown stepDown) {
            ApiJson.write(out, "placement", stepDown.placement().isEmpty() ? null : stepDown.placement());
        } else {
            ApiJson.writeFields(out, request);
        }
    }

    private static void writePullRequest(GoJsonWriter out, ApiRequest.Next next) {
        out.numberUnlessZero("expires", next.expiresNanos());
        out.numberUnlessZero("batch", next.batch());
        out.numberUnlessZero("max_bytes", next.maxBytes());
        out.boolUnlessFalse("no_wait", next.noWait());
        out.numberUnlessZero("idle_heartbeat", next.idleHeartbeatNanos());
    }

    private static void writeMessageGet(GoJsonWriter out, ApiRequest.MessageGet get) {
        out.numberUnlessZero("seq", get.seq());
        out.stringUnlessEmpty("last_by_subj", get.lastBySubject());
        out.stringUnlessEmpty("next_by_subj", get.nextBySubject());
        out.stringsUnlessEmpty("multi_last", get.multi().lastForSubjects());
        out.numberUnlessZero("batch", get.multi().batch());
        out.numberUnlessZero("up_to_seq", get.multi().upToSeq());
        out.timeUnlessNull("start_time", get.startTime());
    }
}
