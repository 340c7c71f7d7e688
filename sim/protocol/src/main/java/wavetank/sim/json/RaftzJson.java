package wavetank.sim.json;

import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.RaftGroups;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.GoDuration;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** JSON mapping of HEALTHZ and RAFTZ (NATS {@code HealthStatus}, {@code RaftzStatus}). */
final class RaftzJson {
    private RaftzJson() {}

    static void writeHealth(GoJsonWriter out, HealthStatus health) {
        out.string("status", health.status());
        out.numberUnlessZero("status_code", health.statusCode());
        out.stringUnlessEmpty("error", health.error());
        out.objectsUnlessEmpty("errors", health.errors(), (nested, problem) -> {
            nested.string("type", problem.type().name());
            nested.stringUnlessEmpty("account", problem.account());
            nested.stringUnlessEmpty("stream", problem.stream());
            nested.stringUnlessEmpty("consumer", problem.consumer());
            nested.stringUnlessEmpty("error", problem.error());
        });
    }

    static HealthStatus readHealth(JsonObject in) {
        return new HealthStatus(
                in.string("status"),
                in.integer("status_code"),
                in.string("error"),
                in.objects("errors").stream().map(RaftzJson::readProblem).toList());
    }

    private static HealthStatus.Problem readProblem(JsonObject in) {
        HealthStatus.Type type = HealthStatus.Type.JETSTREAM;
        for (HealthStatus.Type candidate : HealthStatus.Type.values()) {
            type = candidate.name().equals(in.string("type")) ? candidate : type;
        }
        return new HealthStatus.Problem(
                type, in.string("account"), in.string("stream"), in.string("consumer"), in.string("error"));
    }

    static void writeGroups(GoJsonWriter out, RaftGroups raft) {
        raft.accounts()
                .forEach((account, groups) -> out.object(
                        account,
                        nested -> groups.forEach((name, group) -> nested.object(name, g -> writeGroup(g, group)))));
    }

    private static void writeGroup(GoJsonWriter out, RaftGroups.Group group) {
        out.string("id", group.id());
        out.string("state", group.state());
        out.number("size", group.size());
        out.number("quorum_needed", group.quorumNeeded());
        out.boolUnlessFalse("observer", group.observer());
        out.boolUnlessFalse("paused", group.paused());
        out.boolUnlessFalse("overrun", group.overrun());
        out.numberUnlessZero("overrun_count", group.overrunCount());
        out.number("committed", group.committed());
        out.number("applied", group.applied());
        out.boolUnlessFalse("catching_up", group.catchingUp());
        out.stringUnlessEmpty("leader", group.leader());
        out.timeUnlessNull("leader_since", group.leaderSince());
        out.bool("ever_had_leader", group.everHadLeader());
        out.number("term", group.term());
        out.stringUnlessEmpty("voted_for", group.vote());
        out.number("pterm", group.pterm());
        out.number("pindex", group.pindex());
        out.bool("system_account", group.systemAccount());
        out.string("traffic_account", group.trafficAccount());
        out.number("ipq_proposal_len", group.proposals());
        out.number("ipq_entry_len", group.entries());
        out.number("ipq_resp_len", group.responses());
        out.number("ipq_apply_len", group.applies());
        out.object("wal", nested -> StreamJson.writeState(nested, group.wal()));
        out.object("peers", nested -> group.peers().forEach((id, peer) -> nested.object(id, p -> writePeer(p, peer))));
    }

    private static void writePeer(GoJsonWriter out, RaftGroups.Peer peer) {
        out.string("name", peer.name());
        out.bool("known", peer.known());
        out.numberUnlessZero("last_replicated_index", peer.replicated());
        if (peer.lastSeenNanos() >= 0) {
            out.string("last_seen", DurationStrings.format(peer.lastSeenNanos()));
        }
    }

    static RaftGroups readGroups(JsonObject in) {
        SortedMap<String, SortedMap<String, RaftGroups.Group>> accounts = new TreeMap<>();
        for (String account : in.fields().keySet()) {
            JsonObject accountJson = in.objectOrEmpty(account);
            SortedMap<String, RaftGroups.Group> groups = new TreeMap<>();
            accountJson.fields().keySet().forEach(name -> groups.put(name, readGroup(accountJson.objectOrEmpty(name))));
            accounts.put(account, groups);
        }
        return new RaftGroups(accounts);
    }

    private static RaftGroups.Group readGroup(JsonObject in) {
        JsonObject peersJson = in.objectOrEmpty("peers");
        SortedMap<String, RaftGroups.Peer> peers = new TreeMap<>();
        peersJson.fields().keySet().forEach(id -> peers.put(id, readPeer(peersJson.objectOrEmpty(id))));
        return new RaftGroups.Group(
                in.string("id"),
                in.string("state"),
                in.integer("size"),
                in.integer("quorum_needed"),
                in.bool("observer"),
                in.bool("paused"),
                in.bool("overrun"),
                in.number("overrun_count"),
                in.number("committed"),
                in.number("applied"),
                in.bool("catching_up"),
                in.string("leader"),
                in.timeOrNull("leader_since"),
                in.bool("ever_had_leader"),
                in.number("term"),
                in.string("voted_for"),
                in.number("pterm"),
                in.number("pindex"),
                in.bool("system_account"),
                in.string("traffic_account"),
                in.integer("ipq_proposal_len"),
                in.integer("ipq_entry_len"),
                in.integer("ipq_resp_len"),
                in.integer("ipq_apply_len"),
                StreamJson.readState(in.objectOrEmpty("wal")),
                peers);
    }

    private static RaftGroups.Peer readPeer(JsonObject in) {
        long lastSeenNanos = in.has("last_seen") ? GoDuration.parse(in.string("last_seen")) : -1;
        return new RaftGroups.Peer(
                in.string("name"), in.bool("known"), in.number("last_replicated_index"), lastSeenNanos);
    }
}
