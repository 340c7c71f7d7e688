package wavetank.bench.jetstream;

import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.placement.PeerSelector;
import wavetank.core.placement.PlacementRequest;
import wavetank.core.placement.PlacementResult;
import wavetank.core.placement.ServerView;

/**
 * Measures one placement decision for an R3 stream that requires a tag and distinct zones, among servers with different
 * free space and load.
 *
 * <p>Target: 0.4 million per second with nine servers, and a cost that is linear in the number of servers.
 */
public class PlacementBench extends BenchmarkDefaults {
    private static final int ZONES = 3;
    private static final long GIB = 1L << 30;

    @Param({"9", "100"})
    public int servers = 9;

    private final PlacementRequest request =
            new PlacementRequest(3, 3, "C1", GIB, List.of("ssd"), List.of(), 0, List.of(), "az:", 0);
    private final List<ServerView> views = new ArrayList<>();

    @Setup
    public void setUp() {
        views.clear();
        for (int i = 0; i < servers; i++) {
            List<String> tags = List.of("ssd", "az:" + i % ZONES);
            int streams = i * 7 % 11;
            views.add(new ServerView(i, "n" + i, "C1", tags, true, false, (i % 5 + 2) * GIB, 9, streams, streams));
        }
    }

    @Benchmark
    public List<Integer> decision() {
        if (PeerSelector.select(request, views) instanceof PlacementResult.Placed placed) {
            return placed.peers();
        }
        throw new IllegalStateException("placement failed");
    }
}
