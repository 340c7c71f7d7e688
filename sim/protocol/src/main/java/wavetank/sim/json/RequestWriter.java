package wavetank.sim.json;

import java.time.Instant;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;

/**
 * Client-side serializer for request bodies, with the field order and omitted fields of the {@code nats} CLI v0.4.0.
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
    public static Payload pauseUntil(Instant time) {
        return Payload.of(GoJsonWriter.object(out -> out.time("pause_until", time)));
    }

    /**
     * Returns the body of a stream backup request.
     *
     * @param checkMessages whether the server should verify message checksums first
     */
    public static Payload backup(ApiRequest.StreamBackup request, boolean checkMessages) {
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("deliver_subject", request.deliverSubject());
            out.boolUnlessFalse("no_consumers", request.withoutConsumers());
            out.numberUnlessZero("chunk_size", request.chunkSize());
            out.numberUnlessZero("window_size", request.windowSize());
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
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("stream_name", request.stream());
            out.object("config", nested -> ConsumerJson.writeConfig(nested, request.config()));
            out.string("action", request.action());
        }));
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
            writeJszOptions(out, jsz.options());
            writeFilter(out, jsz.filter());
        } else if (request instanceof ApiRequest.Monitor monitor) {
            MonitorRequestJson.write(out, monitor);
        } else if (request instanceof ApiRequest.Statsz statsz) {
            writeFilter(out, statsz.filter());
        } else {
            writeQueryFields(out, request);
        }
    }

    private static void writeQueryFields(GoJsonWriter out, ApiRequest request) {
        if (request instanceof ApiRequest.StreamDetails details) {
            out.number("offset", details.offset());
            out.boolUnlessFalse("deleted_details", details.deletedDetails());
            out.stringUnlessEmpty("subjects_filter", details.subjectsFilter());
        } else if (request instanceof ApiRequest.StreamPage page) {
            out.number("offset", page.offset());
            out.stringUnlessEmpty("subject", page.subject());
        } else if (request instanceof ApiRequest.ConsumerPage page) {
            out.number("offset", page.offset());
        } else if (request instanceof ApiRequest.Next next) {
            out.numberUnlessZero("expires", next.expiresNanos());
            out.numberUnlessZero("batch", next.batch());
            out.numberUnlessZero("max_bytes", next.maxBytes());
            out.boolUnlessFalse("no_wait", next.noWait());
            out.numberUnlessZero("idle_heartbeat", next.idleHeartbeatNanos());
        } else {
            writeCommandFields(out, request);
        }
    }

    private static void writeCommandFields(GoJsonWriter out, ApiRequest request) {
        if (request instanceof ApiRequest.StepDown stepDown) {
            if (!stepDown.placement().isEmpty()) {
                out.object("placement", nested -> StreamJson.writePlacement(nested, stepDown.placement()));
            }
        } else if (request instanceof ApiRequest.PeerRemove remove) {
            out.string("peer", remove.peer());
        } else if (request instanceof ApiRequest.ServerRemove remove) {
            out.string("peer", remove.peer());
            out.stringUnlessEmpty("peer_id", remove.peerId());
        } else if (request instanceof ApiRequest.StreamPurge purge) {
            out.numberUnlessZero("seq", purge.seq());
            out.stringUnlessEmpty("filter", purge.filter());
            out.numberUnlessZero("keep", purge.keep());
        } else if (request instanceof ApiRequest.MessageGet get) {
            out.numberUnlessZero("seq", get.seq());
            out.stringUnlessEmpty("last_by_subj", get.lastBySubject());
            out.stringUnlessEmpty("next_by_subj", get.nextBySubject());
            out.stringsUnlessEmpty("multi_last", get.multi().lastForSubjects());
            out.numberUnlessZero("batch", get.multi().batch());
            out.numberUnlessZero("up_to_seq", get.multi().upToSeq());
            out.timeUnlessNull("start_time", get.startTime());
        } else if (request instanceof ApiRequest.MessageDelete delete) {
            out.number("seq", delete.seq());
            out.boolUnlessFalse("no_erase", delete.noErase());
        } else if (request instanceof ApiRequest.Reset reset) {
            out.numberUnlessZero("seq", reset.seq());
        } else if (request instanceof ApiRequest.Unpin unpin) {
            out.string("group", unpin.group());
        } else {
            throw new AssertionError(request);
        }
    }

    private static void writeJszOptions(GoJsonWriter out, JszOptions options) {
        out.stringUnlessEmpty("account", options.account());
        out.boolUnlessFalse("accounts", options.accounts());
        out.boolUnlessFalse("streams", options.streams());
        out.boolUnlessFalse("consumer", options.consumers());
        out.boolUnlessFalse("direct_consumer", options.directConsumers());
        out.boolUnlessFalse("config", options.config());
        out.boolUnlessFalse("leader_only", options.leaderOnly());
        out.numberUnlessZero("offset", options.offset());
        out.numberUnlessZero("limit", options.limit());
        out.boolUnlessFalse("raft", options.raft());
        out.boolUnlessFalse("stream_leader_only", options.streamLeaderOnly());
    }

    static void writeFilter(GoJsonWriter out, EventFilter filter) {
        out.stringUnlessEmpty("server_name", filter.name());
        out.stringUnlessEmpty("cluster", filter.cluster());
        out.stringUnlessEmpty("host", filter.host());
        out.boolUnlessFalse("exact_match", filter.exactMatch());
        out.stringsUnlessEmpty("tags", filter.tags());
        out.stringUnlessEmpty("domain", filter.domain());
    }
}
