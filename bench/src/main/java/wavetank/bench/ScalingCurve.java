package wavetank.bench;

import java.util.ArrayList;
import java.util.List;

/**
 * A series of benchmarks that shows how the cost of an operation scales with one parameter.
 *
 * @param operation the operation that is timed
 * @param parameter the parameter that varies
 */
record ScalingCurve(String operation, String parameter, List<Point> points) {
    /**
     * One measurement.
     *
     * @param x the value of the parameter
     * @param unitsPerOperation the units of work per benchmark operation
     */
    record Point(long x, BenchmarkTarget.BenchmarkRef benchmark, double unitsPerOperation) {}

    /** Returns all curves. */
    static List<ScalingCurve> all() {
        return List.of(
                curve("idle event", "groups", new long[] {10, 100, 1_000, 10_000}, x -> idlePoint(x, x, 5)),
                curve("idle event, 100 groups", "servers", new long[] {3, 9, 27, 63}, x -> idlePoint(x, 100, x)),
                curve(
                        "election",
                        "peers",
                        new long[] {3, 5, 7, 9},
                        x -> new Point(
                                x,
                                BenchmarkTarget.BenchmarkRef.of("ElectionBench.leaderDisconnected", "peers=" + x),
                                1)),
                curve(
                        "single entry",
                        "peers",
                        new long[] {3, 5, 7, 9},
                        x -> new Point(
                                x, BenchmarkTarget.BenchmarkRef.of("ReplicationBench.oneByOne", "peers=" + x), 1)),
                curve(
                        "catch-up entry",
                        "entries",
                        new long[] {1_000, 10_000, 100_000, 1_000_000},
                        x -> new Point(
                                x,
                                BenchmarkTarget.BenchmarkRef.of("CatchupBench.diskReplaced", "entries=" + x, "peers=3"),
                                x)),
                curve(
                        "single R3 publish",
                        "payload bytes",
                        new long[] {16, 1_024, 65_536, 1_048_576},
                        x -> new Point(
                                x,
                                BenchmarkTarget.BenchmarkRef.of("PublishBench.oneByOne", "replicas=3", "payload=" + x),
                                1)));
    }

    private static Point idlePoint(long x, long groups, long servers) {
        BenchmarkTarget.BenchmarkRef benchmark = BenchmarkTarget.BenchmarkRef.of(
                "IdleBench.simulate", "groups=" + groups, "servers=" + servers, "seconds=60", "quiesced=false");
        return new Point(
                x,
                benchmark,
                (double) BenchmarkTarget.SECONDS_PER_MINUTE * BenchmarkTarget.IDLE_EVENTS_PER_SECOND * groups);
    }

    private interface PointFactory {
        Point at(long x);
    }

    private static ScalingCurve curve(String operation, String parameter, long[] sizes, PointFactory factory) {
        List<Point> points = new ArrayList<>();
        for (long size : sizes) {
            points.add(factory.at(size));
        }
        return new ScalingCurve(operation, parameter, List.copyOf(points));
    }
}
