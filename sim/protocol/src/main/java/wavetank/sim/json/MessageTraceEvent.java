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
 * What a server tells of a message that has come through it (NATS {@code MsgTraceEvent}).
 *
 * @param headers as the message had them when it came
 * @param size bytes of the message, headers included
 * @param hops how many servers got it from this one
 */
public record MessageTraceEvent(ServerInfo server, Headers headers, int size, int hops, List<Step> steps) {
    /** The other end of a connection. {@code kind}: NATS's number for clients, routes and gateways. */
    public record Peer(int kind, long id, String name) {}

    /** One thing that has happened to the message. */
    public sealed interface Step {
        Instant time();
    }

    /** It came. */
    public record Ingress(Instant time, Peer from, String account, String subject) implements Step {}

    /** It went on; {@code hop}: to another server, {@code subscription}: to a client; {@code error}: or why it did not. */
    public record Egress(Instant time, Peer to, String hop, String subscription, String queue, String error)
            implements Step {}

    /** A stream took it, or would have. {@code hasInterest} is false when no consumer wants it. */
    public record Stored(Instant time, String stream, String subject, boolean hasInterest, String error)
            implements Step {}

    /** It is a request to a service of another account. */
    public record Import(Instant time, String account, String from, String to) implements Step {}

    public MessageTraceEvent {
        steps = List.copyOf(steps);
    }

    /** The body of the message that tells it. */
    public Payload toPayload() {
        return Payload.of(GoJsonWriter.object(out -> {
            out.object("server", nested -> MonitorJson.writeServer(nested, server));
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
