package wavetank.sim.natscli.common;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.expr.ExpressionException;
import wavetank.sim.natscli.expr.FilterExpression;

/** A filter for assets (streams or consumers), built from flags. An asset matches if it passes every predicate. */
public final class AssetFilter<T> {
    final ParsedArgs args;
    public final boolean invert;
    public final Instant now;
    private final List<Predicate<T>> predicates = new ArrayList<>();

    public AssetFilter(CliSession session) throws CommandException {
        this.args = session.args();
        this.invert = args.isTrue("invert");
        this.now = session.now();
    }

    public boolean matches(T asset) {
        return predicates.stream().allMatch(predicate -> predicate.test(asset));
    }

    /** Returns the assets for which {@code --expression} is true. {@code --invert} does not affect it. */
    public List<T> applyExpression(List<T> assets, Function<T, Map<String, Object>> bindings) throws CommandException {
        String source = args.string("expression");
        if (source.isEmpty()) {
            return assets;
        }
        try {
            FilterExpression expression = FilterExpression.parse(source, ExpressionBindings.ASSET_VARIABLES);
            return assets.stream()
                    .filter(asset -> expression.test(bindings.apply(asset), now))
                    .toList();
        } catch (ExpressionException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Adds a predicate that is not negated by {@code --invert}. */
    public void add(Predicate<T> predicate) {
        predicates.add(predicate);
    }

    /** Adds a predicate that is negated by {@code --invert}. */
    public void addInvertible(Predicate<T> predicate) {
        predicates.add(invert ? predicate.negate() : predicate);
    }

    // ---- flags shared by streams and consumers

    public void addCreatedFilter(Function<T, Instant> creationTime) throws CommandException {
        if (!args.string("created").isEmpty()) {
            Duration age = Duration.ofNanos(QueryFlags.parseDuration(args, "created"));
            addInvertible(asset -> creationTime.apply(asset).plus(age).isBefore(now));
        }
    }

    public void addReplicasFilter(ToIntFunction<T> replicaCount) {
        if (args.number("replicas") > 0) {
            add(asset -> QueryFlags.matchesMaximum(replicaCount.applyAsInt(asset), args.number("replicas"), invert));
        }
    }

    public void addLeaderFilter(Function<T, @Nullable ClusterInfo> cluster) {
        if (!args.string("leader").isEmpty()) {
            addInvertible(asset -> isLedBy(cluster.apply(asset), args.string("leader")));
        }
    }

    private static boolean isLedBy(@Nullable ClusterInfo cluster, String leader) {
        return cluster != null && cluster.leader().equals(leader);
    }
}
