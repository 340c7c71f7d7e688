package wavetank.sim.json;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Advisory;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.ClientSession;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.DataStats;
import wavetank.sim.gocompat.GoJsonWriter;

/** Serializer for advisories and system events, byte-compatible with nats-server 2.14. */
public final class AdvisoryJson {
    private static final String SYSTEM_ACCOUNT = "$SYS";

    private AdvisoryJson() {}

    /** Returns the message body of an advisory. */
    public static Payload write(Advisory.Event event) {
        Advisory advisory = event.advisory();
        if (advisory instanceof Advisory.ServerShutdown shutdown) {
            return Payload.of(GoJsonWriter.object(out -> ApiJson.writeFields(out, shutdown.server())));
        }
        return Payload.of(GoJsonWriter.object(out -> {
            out.string("type", advisory.type());
            out.string("id", event.id());
            out.time("timestamp", event.time());
            writeFields(out, advisory);
        }));
    }

    private static void writeFields(GoJsonWriter out, Advisory advisory) {
        if (advisory instanceof Advisory.ApiAudit audit) {
            writeAudit(out, audit);
        } else if (advisory instanceof Advisory.ClientConnect connect) {
            ApiJson.write(out, "server", connect.server());
            out.object("client", nested -> writeClient(nested, connect.client(), null));
        } else if (advisory instanceof Advisory.ClientDisconnect disconnect) {
            ApiJson.write(out, "server", disconnect.server());
            out.object("client", nested -> writeClient(nested, disconnect.client(), disconnect.stop()));
            out.object("sent", nested -> writeDataStats(nested, disconnect.sent()));
            out.object("received", nested -> writeDataStats(nested, disconnect.received()));
            out.string("reason", disconnect.reason());
        } else if (advisory instanceof Advisory.AccountConnections connections) {
            ApiJson.write(out, "server", connections.server());
            ApiJson.writeFields(out, connections.stat());
        } else if (advisory instanceof Advisory.DomainLeaderElected elected) {
            out.string("leader", elected.leader());
            writeReplicas(out, elected.replicas());
            out.string("cluster", elected.cluster());
            out.stringUnlessEmpty("domain", elected.domain());
        } else if (advisory instanceof Advisory.ServerRemoved removed) {
            writeServerFields(out, removed.server(), removed.serverId(), "", removed.cluster(), removed.domain());
        } else if (advisory instanceof Advisory.ServerOutOfSpace outOfSpace) {
            writeServerFields(
                    out,
                    outOfSpace.server(),
                    outOfSpace.serverId(),
                    outOfSpace.stream(),
                    outOfSpace.cluster(),
                    outOfSpace.domain());
        } else if (advisory instanceof Advisory.ApiLimitReached limit) {
            out.string("server", limit.server());
            out.stringUnlessEmpty("domain", limit.domain());
            out.number("dropped", limit.dropped());
        } else {
            writeAssetFields(out, advisory);
        }
    }

    private static void writeAssetFields(GoJsonWriter out, Advisory advisory) {
        if (advisory instanceof Advisory.StreamLeaderElected elected) {
            writeAssetNames(out, elected.account(), elected.stream(), "");
            out.string("leader", elected.leader());
            writeReplicas(out, elected.replicas());
            out.stringUnlessEmpty("domain", elected.domain());
        } else if (advisory instanceof Advisory.BatchAbandoned abandoned) {
            writeAssetNames(out, abandoned.account(), abandoned.stream(), "");
            out.stringUnlessEmpty("domain", abandoned.domain());
            out.string("batch", abandoned.batch());
            out.string("reason", abandoned.reason());
        } else if (advisory instanceof Advisory.StreamQuorumLost lost) {
            writeAssetNames(out, lost.account(), lost.stream(), "");
            writeReplicas(out, lost.replicas());
            out.stringUnlessEmpty("domain", lost.domain());
        } else if (advisory instanceof Advisory.ConsumerLeaderElected elected) {
            writeAssetNames(out, elected.account(), elected.stream(), elected.consumer());
            out.string("leader", elected.leader());
            writeReplicas(out, elected.replicas());
            out.stringUnlessEmpty("domain", elected.domain());
        } else if (advisory instanceof Advisory.ConsumerQuorumLost lost) {
            writeAssetNames(out, lost.account(), lost.stream(), lost.consumer());
            writeReplicas(out, lost.replicas());
            out.stringUnlessEmpty("domain", lost.domain());
        } else if (advisory instanceof Advisory.StreamAction action) {
            writeAssetNames(out, "", action.stream(), "");
            out.string("action", action.action().name().toLowerCase(Locale.ROOT));
            out.stringUnlessEmpty("domain", action.domain());
        } else if (advisory instanceof Advisory.ConsumerAction action) {
            writeAssetNames(out, "", action.stream(), action.consumer());
            out.string("action", action.action().name().toLowerCase(Locale.ROOT));
            out.stringUnlessEmpty("domain", action.domain());
        } else if (advisory instanceof Advisory.BackupStarted started) {
            writeAssetNames(out, "", started.stream(), "");
            ApiJson.write(out, "state", started.state());
            out.object("client", nested -> writeRequester(nested, started.client()));
            out.stringUnlessEmpty("domain", started.domain());
        } else if (advisory instanceof Advisory.BackupCompleted completed) {
            writeAssetNames(out, "", completed.stream(), "");
            out.time("start", completed.start());
            out.time("end", completed.end());
            out.object("client", nested -> writeRequester(nested, completed.client()));
            out.stringUnlessEmpty("domain", completed.domain());
        } else if (advisory instanceof Advisory.RestoreStarted started) {
            writeAssetNames(out, "", started.stream(), "");
            out.object("client", nested -> writeRequester(nested, started.client()));
            out.stringUnlessEmpty("domain", started.domain());
        } else if (advisory instanceof Advisory.RestoreCompleted completed) {
            writeAssetNames(out, "", completed.stream(), "");
            out.time("start", completed.start());
            out.time("end", completed.end());
            out.number("bytes", completed.bytes());
            out.object("client", nested -> writeRequester(nested, completed.client()));
            out.stringUnlessEmpty("domain", completed.domain());
        } else {
            writeConsumerFields(out, advisory);
        }
    }

    private static void writeConsumerFields(GoJsonWriter out, Advisory advisory) {
        if (advisory instanceof Advisory.ConsumerPause pause) {
            writeAssetNames(out, "", pause.stream(), pause.consumer());
            out.bool("paused", pause.paused());
            out.time("pause_until", pause.until());
            out.stringUnlessEmpty("domain", pause.domain());
        } else if (advisory instanceof Advisory.MaxDeliver exceeded) {
            writeAssetNames(out, "", exceeded.stream(), exceeded.consumer());
            out.number("stream_seq", exceeded.streamSeq());
            out.number("deliveries", exceeded.deliveries());
            out.stringUnlessEmpty("domain", exceeded.domain());
        } else if (advisory instanceof Advisory.Nak nak) {
            writeAssetNames(out, "", nak.stream(), nak.consumer());
            out.number("consumer_seq", nak.consumerSeq());
            out.number("stream_seq", nak.streamSeq());
            out.number("deliveries", nak.deliveries());
            out.stringUnlessEmpty("domain", nak.domain());
        } else if (advisory instanceof Advisory.Terminated terminated) {
            writeAssetNames(out, "", terminated.stream(), terminated.consumer());
            out.number("consumer_seq", terminated.consumerSeq());
            out.number("stream_seq", terminated.streamSeq());
            out.number("deliveries", terminated.deliveries());
            out.stringUnlessEmpty("reason", terminated.reason());
            out.stringUnlessEmpty("domain", terminated.domain());
        } else if (advisory instanceof Advisory.ConsumerAck ack) {
            writeAssetNames(out, "", ack.stream(), ack.consumer());
            out.number("consumer_seq", ack.consumerSeq());
            out.number("stream_seq", ack.streamSeq());
            out.number("ack_time", ack.ackNanos());
            out.number("deliveries", ack.deliveries());
            out.stringUnlessEmpty("domain", ack.domain());
        } else if (advisory instanceof Advisory.ConsumerPinned pinned) {
            writeAssetNames(out, pinned.account(), pinned.stream(), pinned.consumer());
            out.stringUnlessEmpty("domain", pinned.domain());
            out.string("group", pinned.group());
            out.string("pinned_id", pinned.client());
        } else if (advisory instanceof Advisory.ConsumerUnpinned unpinned) {
            writeAssetNames(out, unpinned.account(), unpinned.stream(), unpinned.consumer());
            out.stringUnlessEmpty("domain", unpinned.domain());
            out.string("group", unpinned.group());
            out.string("reason", unpinned.reason());
        } else {
            throw new AssertionError(advisory);
        }
    }

    private static void writeAssetNames(GoJsonWriter out, String account, String stream, String consumer) {
        out.stringUnlessEmpty("account", account);
        out.string("stream", stream);
        out.stringUnlessEmpty("consumer", consumer);
    }

    private static void writeReplicas(GoJsonWriter out, List<PeerInfo> replicas) {
        out.objects("replicas", replicas, ApiJson::writeFields);
    }

    private static void writeServerFields(
            GoJsonWriter out, String name, String id, String stream, String cluster, String domain) {
        out.string("server", name);
        out.string("server_id", id);
        out.stringUnlessEmpty("stream", stream);
        out.string("cluster", cluster);
        out.stringUnlessEmpty("domain", domain);
    }

    /**
     * Writes an API audit advisory. A request from the system account carries no {@code Nats-Request-Info} header, so
     * its client object is empty.
     */
    private static void writeAudit(GoJsonWriter out, Advisory.ApiAudit audit) {
        ClientInfo client = audit.request().client();
        out.string("server", audit.server());
        if (audit.request().isInternal()) {
            out.nullValue("client");
        } else {
            out.object("client", nested -> {
                if (!client.account().equals(SYSTEM_ACCOUNT)) {
                    writeRequester(nested, client);
                }
            });
        }
        out.string("subject", audit.request().subject());
        out.stringUnlessEmpty("request", audit.request().body().text());
        out.string("response", ResponseWriter.write(audit.response()).text());
        out.stringUnlessEmpty("domain", audit.domain());
    }

    /** Writes the client as it appears in a request forwarded to other servers. */
    private static void writeRequester(GoJsonWriter out, ClientInfo client) {
        ClientSession session = client.session();
        if (session != null) {
            writeClientIdentity(out, client, session);
            out.numberUnlessZero("rtt", session.rttNanos());
            out.stringUnlessEmpty("server", session.server());
            out.stringUnlessEmpty("cluster", client.cluster());
            out.stringsUnlessEmpty("alts", client.alternates());
            writeClientKind(out);
        }
    }

    /**
     * Writes the client as reported by the server that it is connected to.
     *
     * @param stop time of the disconnect, or null in a connect event
     */
    private static void writeClient(GoJsonWriter out, ClientInfo client, @Nullable Instant stop) {
        ClientSession session = client.session();
        if (session != null) {
            writeClientIdentity(out, client, session);
            if (stop != null) {
                out.numberUnlessZero("rtt", session.rttNanos());
                out.time("stop", stop);
            }
            out.string("name_tag", client.account());
            writeClientKind(out);
        }
    }

    private static void writeClientIdentity(GoJsonWriter out, ClientInfo client, ClientSession session) {
        out.time("start", session.start());
        out.stringUnlessEmpty("host", session.host());
        out.number("id", session.id());
        out.string("acc", client.account());
        out.stringUnlessEmpty("user", client.user());
        out.stringUnlessEmpty("name", session.name());
        out.stringUnlessEmpty("lang", session.language());
        out.stringUnlessEmpty("ver", session.version());
    }

    private static void writeClientKind(GoJsonWriter out) {
        out.string("kind", "Client");
        out.string("client_type", "nats");
    }

    private static void writeDataStats(GoJsonWriter out, DataStats data) {
        out.number("msgs", data.msgs());
        out.number("bytes", data.bytes());
    }
}
