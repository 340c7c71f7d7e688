package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.Storage;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.placement.PeerSelector;
import wavetank.core.placement.PlacementError;
import wavetank.core.placement.PlacementRequest;
import wavetank.core.placement.PlacementResult;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.natscli.format.Humanize;

/**
 * Explains which servers host a stream, or would host a new one, and why the others were rejected (NATS
 * {@code selectPeerGroup}).
 */
final class PlacementExplainer {
    /** A replica count that no cluster can satisfy, which makes the selector evaluate every server. */
    private static final int UNSATISFIABLE_REPLICA_COUNT = 1_000;

    private static final String PROBE_STREAM = "EXPLAIN_PLACEMENT";
    private static final Pattern DESCRIPTION = Pattern.compile("\"description\":\"((?:[^\"\\\\]|\\\\.)*)\"");

    /** The placement constraints of a stream, and its peers if it has been placed. */
    private record PlacementSpec(
            int replicas, String cluster, List<String> tags, long maxBytes, Storage storage, List<Integer> peers) {}

    private final ExplainContext context;
    private final Explainer explainer;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();

    PlacementExplainer(ExplainContext context, Explainer explainer) {
        this.context = context;
        this.explainer = explainer;
    }

    Explanation explain(List<String> words) {
        if (words.size() == 1 && !words.get(0).startsWith("-")) {
            return explainExisting(explainer.resolveStream(words.get(0)));
        }
        return explainHypothetical(parseSpec(words));
    }

    private SimServer requireMetaLeader() {
        return context.leader(new GroupRef.Meta())
                .orElseThrow(() -> new InvalidQuestionException(
                        "cannot place a stream: the meta group has no leader (see: explain quorum)"));
    }

    // ---- existing stream

    private Explanation explainExisting(StreamAssignment stream) {
        Placement placement = stream.config().placement();
        PlacementSpec spec = new PlacementSpec(
                stream.config().numReplicas(),
                stream.group().cluster(),
                placement == null ? List.of() : placement.tags(),
                stream.config().maxBytes(),
                stream.config().storage(),
                stream.group().peers());
        int leader = context.leader(new GroupRef.Stream(stream.name()))
                .map(SimServer::index)
                .orElse(RaftView.NO_PEER);
        facts.put("question", "placement");
        facts.put("stream", stream.name());
        String clusterPhrase = placement == null || placement.cluster().isEmpty()
                ? "in cluster " + spec.cluster()
                : "in requested cluster " + spec.cluster();
        addHeading("Placement of " + stream.name() + ": "
                + stream.group().peers().size() + " of "
                + TextLayout.plural(serverViews(spec.storage()).size(), "server") + ", " + clusterPhrase + ", tags "
                + TextLayout.joinOrNone(spec.tags()));
        addTable(spec, leader, false);
        if (stream.group().peers().size() < stream.config().numReplicas()) {
            lines.add("R" + stream.config().numReplicas() + " is configured, but the stream has only "
                    + TextLayout.plural(stream.group().peers().size(), "peer") + ".");
        }
        return new Explanation(lines, facts);
    }

    private void addHeading(String heading) {
        facts.put("at_us", context.toRunTime(context.cluster().now()));
        lines.add(TextLayout.justify(
                heading,
                "at "
                        + TextLayout.formatClock(
                                context.toRunTime(context.cluster().now()))));
    }

    // ---- hypothetical stream

    private PlacementSpec parseSpec(List<String> words) {
        int replicas = 0;
        String cluster = "";
        List<String> tags = new ArrayList<>();
        long maxBytes = -1;
        for (int i = 0; i < words.size(); i += 2) {
            String flag = words.get(i);
            if (i + 1 == words.size() || !flag.startsWith("--")) {
                throw new InvalidQuestionException(
                        "'placement' requires a stream, or --replicas N [--cluster C] [--tag T] [--max-bytes B]");
            }
            String value = words.get(i + 1);
            switch (flag) {
                case "--replicas" -> replicas = parseReplicas(value);
                case "--cluster" -> cluster = value;
                case "--tag" -> tags.add(value);
                case "--max-bytes" -> maxBytes = parseSize(value);
                default ->
                    throw new InvalidQuestionException(
                            "unknown flag '" + flag + "': expected --replicas, --cluster, --tag or --max-bytes");
            }
        }
        if (replicas == 0) {
            throw new InvalidQuestionException("'placement' requires a stream or --replicas N");
        }
        return new PlacementSpec(replicas, cluster, tags, maxBytes, Storage.FILE, List.of());
    }

    private static int parseReplicas(String text) {
        if (!text.matches("[1-5]")) {
            throw new InvalidQuestionException("invalid --replicas '" + text + "': expected 1 to 5");
        }
        return Integer.parseInt(text);
    }

    private static long parseSize(String text) {
        try {
            return SizeFormat.parse(text);
        } catch (SyntaxException e) {
            throw new InvalidQuestionException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Creates the stream in an independent copy of the simulation, so that the prediction is exact even if placement
     * breaks a tie at random.
     */
    private Explanation explainHypothetical(PlacementSpec spec) {
        requireMetaLeader();
        ExplainContext.Fork fork = context.fork();
        String response =
                fork.request("$JS.API.STREAM.CREATE." + PROBE_STREAM, createRequestBody(spec), AccountSpec.APP_USER);
        MetaState meta = fork.assignments().orElse(null);
        StreamAssignment created = meta == null ? null : meta.stream(AccountSpec.APP, PROBE_STREAM);
        facts.put("question", "placement");
        facts.put("replicas", spec.replicas());
        String cluster = created == null ? spec.cluster() : created.group().cluster();
        if (cluster.isEmpty()) {
            cluster = firstCluster();
        }
        PlacementSpec resolved = new PlacementSpec(
                spec.replicas(),
                cluster,
                spec.tags(),
                spec.maxBytes(),
                spec.storage(),
                created == null ? List.of() : created.group().peers());
        String clusterPhrase = spec.cluster().isEmpty() ? "in cluster " + cluster : "in requested cluster " + cluster;
        addHeading("A new stream with " + TextLayout.plural(spec.replicas(), "replica") + " would be placed on "
                + (created == null
                        ? "no server"
                        : TextLayout.plural(created.group().peers().size(), "server")) + ", " + clusterPhrase
                + ", tags " + TextLayout.joinOrNone(spec.tags()));
        addTable(resolved, created == null ? RaftView.NO_PEER : created.group().preferred(), true);
        if (created == null) {
            Matcher description = DESCRIPTION.matcher(response);
            String text = description.find() ? description.group(1) : response;
            lines.addAll(TextLayout.wrap("The request would fail with: " + text, 2));
            facts.put("error", text);
        }
        return new Explanation(lines, facts);
    }

    private String firstCluster() {
        for (SimServer server : context.cluster().servers()) {
            if (server.acceptsClients()) {
                return server.cluster();
            }
        }
        return "";
    }

    private static String createRequestBody(PlacementSpec spec) {
        StringBuilder json = new StringBuilder("{\"name\":\"" + PROBE_STREAM + "\",\"subjects\":[\"" + PROBE_STREAM
                + "\"],\"retention\":\"limits\",\"storage\":\"file\",\"num_replicas\":" + spec.replicas());
        if (spec.maxBytes() > 0) {
            json.append(",\"max_bytes\":").append(spec.maxBytes());
        }
        if (!spec.cluster().isEmpty() || !spec.tags().isEmpty()) {
            List<String> tags =
                    spec.tags().stream().map(PlacementExplainer::quote).toList();
            json.append(",\"placement\":{\"cluster\":")
                    .append(quote(spec.cluster()))
                    .append(",\"tags\":[")
                    .append(String.join(",", tags))
                    .append("]}");
        }
        return json.append('}').toString();
    }

    private static String quote(String text) {
        return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    // ---- server table

    private ServerInspector metaLeaderInspector() {
        ServerInspector inspector = requireMetaLeader().inspectorOrNull();
        if (inspector == null) {
            throw new InvalidQuestionException(
                    "cannot place a stream: the meta group has no leader (see: explain quorum)");
        }
        return inspector;
    }

    private List<ServerView> serverViews(Storage storage) {
        return metaLeaderInspector().placementViews(storage);
    }

    private PlacementResult select(PlacementSpec spec, int count, List<ServerView> views) {
        ServerInspector inspector = metaLeaderInspector();
        return PeerSelector.select(
                new PlacementRequest(
                        count,
                        spec.replicas(),
                        spec.cluster(),
                        spec.maxBytes(),
                        spec.tags(),
                        List.of(),
                        0,
                        List.of(),
                        inspector.uniqueTag(),
                        inspector.maxHaAssets()),
                views);
    }

    private void addTable(PlacementSpec spec, int leader, boolean isHypothetical) {
        List<ServerView> views = serverViews(spec.storage());
        SortedMap<Integer, String> rejections = rejectionReasons(spec, views);
        List<Integer> eligibleButUnused = rankCandidates(spec, views, rejections);
        eligibleButUnused.removeAll(spec.peers());
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("rank", "server", "verdict", "free", "streams", "HA assets", "reason"));
        List<Object> servers = new ArrayList<>();
        int rank = 1;
        for (int peer : spec.peers()) {
            String verdict = peer == leader ? "leader" : "peer";
            String reason = peer == leader && isHypothetical ? "preferred initial leader" : "";
            if (rejections.containsKey(peer)) {
                reason = "would be rejected now: " + rejections.get(peer);
            }
            addRow(rows, servers, views, peer, Integer.toString(rank++), verdict, reason);
        }
        for (int peer : eligibleButUnused) {
            String reason = spec.peers().isEmpty()
                    ? "eligible"
                    : TextLayout.plural(spec.peers().size(), "peer") + " already selected";
            addRow(rows, servers, views, peer, "-", "not used", reason);
        }
        for (ServerView view : views) {
            if (!spec.peers().contains(view.peer()) && !eligibleButUnused.contains(view.peer())) {
                String otherClusterReason = "in cluster " + view.cluster();
                addRow(
                        rows,
                        servers,
                        views,
                        view.peer(),
                        "-",
                        "refused",
                        rejections.getOrDefault(view.peer(), otherClusterReason));
            }
        }
        lines.addAll(TextLayout.table(rows));
        facts.put("cluster", spec.cluster());
        facts.put("tags", spec.tags());
        facts.put("servers", servers);
    }

    /** Returns, by server index, the first reason for which placement rejects each ineligible server. */
    private SortedMap<Integer, String> rejectionReasons(PlacementSpec spec, List<ServerView> views) {
        SortedMap<Integer, String> rejections = new TreeMap<>();
        if (select(spec, UNSATISFIABLE_REPLICA_COUNT, views) instanceof PlacementResult.Rejected rejected) {
            for (PlacementError.Rejection rejection : rejected.error().rejections()) {
                rejections.putIfAbsent(rejection.peer(), rejection.reason());
            }
        }
        for (ServerView view : views) {
            if (!view.cluster().equals(spec.cluster()) && view.reporting()) {
                rejections.put(view.peer(), "in cluster " + view.cluster());
            } else if (view.offline() && !rejections.containsKey(view.peer())) {
                rejections.put(view.peer(), "offline according to the meta leader");
            }
        }
        return rejections;
    }

    /**
     * Returns the eligible servers, best first. They are ranked by their number of replicated streams and consumers
     * (NATS "HA assets"), then by free space, then by stream count.
     */
    private List<Integer> rankCandidates(
            PlacementSpec spec, List<ServerView> views, SortedMap<Integer, String> rejections) {
        List<ServerView> eligible =
                views.stream().filter(v -> !rejections.containsKey(v.peer())).toList();
        if (eligible.isEmpty() || !(select(spec, eligible.size(), eligible) instanceof PlacementResult.Placed placed)) {
            return new ArrayList<>(eligible.stream().map(ServerView::peer).toList());
        }
        return new ArrayList<>(placed.peers());
    }

    private void addRow(
            List<List<String>> rows,
            List<Object> servers,
            List<ServerView> views,
            int peer,
            String rank,
            String verdict,
            String reason) {
        ServerView view =
                views.stream().filter(v -> v.peer() == peer).findFirst().orElse(null);
        String name = context.cluster().servers().get(peer).name();
        boolean isReporting = view != null && view.reporting();
        String free = view == null || !isReporting ? "-" : Humanize.bytes(view.available());
        String streams = view == null ? "-" : Integer.toString(view.streams());
        String assets = view == null || !isReporting ? "-" : Integer.toString(view.haAssets());
        String displayedReason = view == null ? "not a member of the meta group" : reason;
        rows.add(List.of(rank, name, verdict, free, streams, assets, displayedReason));
        Map<String, Object> server = new LinkedHashMap<>();
        server.put("server", name);
        server.put("verdict", verdict);
        server.put("because", displayedReason);
        if (view != null) {
            server.put("free_bytes", view.available());
            server.put("streams", view.streams());
            server.put("ha_assets", view.haAssets());
        }
        servers.add(server);
    }
}
