package wavetank.sim.json;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.sim.gocompat.GoJsonWriter;

/**
 * The trace event that a server emits for a traced message (NATS {@code MsgTraceEvent}).
 *
 * @param headers the message headers on arrival
 * @param size message size in bytes, including headers
 * @param hops number of servers that this server forwarded the message to
 */
public record MessageTraceEvent(ServerInfo server, Headers headers, int size, int hops, List<Step> steps) {
    /** The remote end of a connection. {@code kind} is the NATS connection kind: client, route or gateway. */
    public record Peer(int kind, long id, String name) {}

    /** One processing step of the traced message. */
    public sealed interface Step {
        Instant time();
    }

    /** The arrival of the message. */
    public record Ingress(Instant time, Peer from, String account, String subject) implements Step {}

    /**
     * A delivery to another server or to a client.
     *
     * @param hop the hop ID, for a delivery to a server
     * @param subscription the subscription's subject, for a delivery to a client
     * @param error the reason for a failed delivery, or an empty string
     */
    public record Egress(Instant time, Peer to, String hop, String subscription, String queue, String error)
            implements Step {}

    /**
     * The message matched a stream, which stored it, or would have stored it if the message were not trace-only.
     * {@code hasInterest} is false if no consumer has interest in the message.
     */
    public record Stored(Instant time, String stream, String subject, boolean hasInterest, String error)
            implements Step {}

    /** A request that crossed into another account through a service import. */
    public record Import(Instant time, String account, String from, String to) implements Step {}

    public MessageTraceEvent {
        steps = List.copyOf(steps);
    }

    /** Returns the message body of this event. */
    public Payload toPayload() {
        return Payload.of(GoJsonWriter.object(out -> {
            ApiJson.write(out, "server", server);
            out.object("request", this::writeRequest);
            out.numberUnlessZero("hops", hops);
            out.objects("events", steps, MessageTraceEvent::writeStep);
        }));
    }

    private void writeRequest(GoJsonWriter out) {
        SortedMap<String, List<String>> values = new TreeMap<>();
        for (Headers.Header field : headers.fields()) {
            if (!field.value().isEmpty()) {
                values.computeIfAbsent(field.name(), name -> new ArrayList<>()).add(field.value());
            }
        }
        out.object("header", nested -> values.forEach(nested::strings));
        out.number("msgsize", size);
    }

    private static void writeStep(GoJsonWriter out, Step step) {
        if (step instanceof Ingress in) {
            writeStepHeader(out, "in", step);
            writePeer(out, in.from());
            out.string("acc", in.account());
            out.string("subj", in.subject());
        } else if (step instanceof Egress egress) {
            writeStepHeader(out, "eg", step);
            writePeer(out, egress.to());
            out.stringUnlessEmpty("hop", egress.hop());
            out.stringUnlessEmpty("sub", egress.subscription());
            out.stringUnlessEmpty("queue", egress.queue());
            out.stringUnlessEmpty("error", egress.error());
        } else if (step instanceof Stored stored) {
            writeStepHeader(out, "js", step);
            out.string("stream", stored.stream());
            out.stringUnlessEmpty("subject", stored.subject());
            out.boolUnlessFalse("nointerest", !stored.hasInterest());
            out.stringUnlessEmpty("error", stored.error());
        } else if (step instanceof Import imported) {
            writeStepHeader(out, "si", step);
            out.string("acc", imported.account());
            out.string("from", imported.from());
            out.string("to", imported.to());
        } else {
            throw new AssertionError(step);
        }
    }

    private static void writeStepHeader(GoJsonWriter out, String type, Step step) {
        out.string("type", type);
        out.time("ts", step.time());
    }

    private static void writePeer(GoJsonWriter out, Peer peer) {
        out.number("kind", peer.kind());
        out.number("cid", peer.id());
        out.stringUnlessEmpty("name", peer.name());
    }
}
