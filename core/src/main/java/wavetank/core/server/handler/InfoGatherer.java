package wavetank.core.server.handler;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.server.env.SystemMessage;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;

/**
 * Collects stream or consumer information from their leaders with scatter-gather queries. The default timeout is 4 s.
 */
public final class InfoGatherer {
    /** The stream and consumer information received, by name, and the names for which no response arrived. */
    record GatherResult(
            SortedMap<String, StreamInfo> streams, SortedMap<String, ConsumerInfo> consumers, List<String> missing) {}

    private static final class PendingQuery {
        final TreeSet<String> outstanding;
        final SortedMap<String, StreamInfo> streams = new TreeMap<>();
        final SortedMap<String, ConsumerInfo> consumers = new TreeMap<>();
        final Consumer<GatherResult> callback;

        PendingQuery(List<String> names, Consumer<GatherResult> callback) {
            this.outstanding = new TreeSet<>(names);
            this.callback = callback;
        }
    }

    private static final long DEFAULT_TIMEOUT = 4 * SECOND;

    private final ApiContext api;
    private final Map<Long, PendingQuery> queries = new HashMap<>();
    private long lastId;

    public InfoGatherer(ApiContext api) {
        this.api = api;
    }

    /**
     * Queries all servers and calls {@code callback} when there is a response for every name or the timeout expires.
     *
     * @param parentStream the stream to which the named consumers belong, or empty if {@code names} are stream
     *     names
     * @param timeout timeout in virtual µs
     */
    void gather(
            String account, String parentStream, List<String> names, long timeout, Consumer<GatherResult> callback) {
        PendingQuery pending = new PendingQuery(names, callback);
        if (names.isEmpty()) {
            finish(pending);
            return;
        }
        long id = ++lastId;
        queries.put(id, pending);
        SystemMessage.InfoQuery query = new SystemMessage.InfoQuery(id, account, parentStream, names);
        api.runtime.broadcast(query);
        api.env.scheduler().schedule(timeout, () -> onTimeout(id));
        respond(query, response -> onResponse(response));
    }

    void gather(String account, String parentStream, List<String> names, Consumer<GatherResult> callback) {
        gather(account, parentStream, names, DEFAULT_TIMEOUT, callback);
    }

    public void onResponse(SystemMessage.InfoResponse response) {
        PendingQuery pending = queries.get(response.id());
        if (pending == null) {
            return;
        }
        for (StreamInfo info : response.streams()) {
            if (pending.outstanding.remove(info.config().name())) {
                pending.streams.put(info.config().name(), info);
            }
        }
        for (ConsumerInfo info : response.consumers()) {
            if (pending.outstanding.remove(info.name())) {
                pending.consumers.put(info.name(), info);
            }
        }
        if (pending.outstanding.isEmpty()) {
            queries.remove(response.id());
            finish(pending);
        }
    }

    private void onTimeout(long id) {
        PendingQuery pending = queries.remove(id);
        if (pending != null) {
            finish(pending);
        }
    }

    private static void finish(PendingQuery pending) {
        pending.callback.accept(new GatherResult(pending.streams, pending.consumers, List.copyOf(pending.outstanding)));
    }

    /**
     * Responds to a query with information about the streams and consumers that this server leads. For a leaderless
     * stream, every member responds after a delay.
     */
    public void respond(SystemMessage.InfoQuery query, Consumer<SystemMessage.InfoResponse> sink) {
        List<StreamInfo> streams = new ArrayList<>();
        List<ConsumerInfo> consumers = new ArrayList<>();
        List<HostedStream> leaderless = new ArrayList<>();
        for (String name : query.names()) {
            if (query.parentStream().isEmpty()) {
                HostedStream hosted = api.replicas.stream(query.account(), name);
                if (hosted != null && hosted.node().isLeader()) {
                    streams.add(api.assetInfoFactory.forList(hosted));
                } else if (hosted != null && api.isGroupLeaderless(hosted.node().memberOrNull())) {
                    leaderless.add(hosted);
                }
            } else {
                HostedConsumer hosted = api.replicas.consumer(query.account(), query.parentStream(), name);
                if (hosted != null && hosted.node().isLeader()) {
                    consumers.add(api.assetInfoFactory.consumer(hosted, false));
                }
            }
        }
        if (!streams.isEmpty() || !consumers.isEmpty()) {
            sink.accept(new SystemMessage.InfoResponse(query.id(), streams, consumers));
        }
        if (!leaderless.isEmpty()) {
            api.env
                    .scheduler()
                    .schedule(ApiContext.ERROR_RESPONSE_DELAY, () -> respondForLeaderless(query, leaderless, sink));
        }
    }

    private void respondForLeaderless(
            SystemMessage.InfoQuery query,
            List<HostedStream> leaderlessStreams,
            Consumer<SystemMessage.InfoResponse> sink) {
        List<StreamInfo> streams = new ArrayList<>();
        for (HostedStream stream : leaderlessStreams) {
            streams.add(api.assetInfoFactory.forList(stream));
        }
        sink.accept(new SystemMessage.InfoResponse(query.id(), streams, List.of()));
    }
}
