package wavetank.sim.harness.fault;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.Action;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;

/**
 * Describes the faults that affect a disk or a link, in scenario syntax followed by the fault ID, for example {@code
 * slow {latency: 300ms} (F2)}.
 */
public final class FaultDescriptions {
    private final RunContext context;
    private final FaultInjector faults;

    public FaultDescriptions(RunContext context, FaultInjector faults) {
        this.context = context;
        this.faults = faults;
    }

    /** Lists the active faults of the server's disk. File corruption is never undone, so it is always listed. */
    public List<String> describeDisk(SimServer server) {
        List<String> descriptions = new ArrayList<>();
        for (AppliedFault fault : faults.applied()) {
            boolean undoneOrUnrelated = fault.undoneAt().isPresent() || !fault.servers.contains(server);
            fault.action
                    .filter(action -> !undoneOrUnrelated && isDiskFault(action))
                    .ifPresent(action -> descriptions.add(formatWithId(action, fault)));
        }
        return descriptions;
    }

    private static boolean isDiskFault(Action.Fault action) {
        return action instanceof Action.FillDisk
                || action instanceof Action.SlowDisk
                || action instanceof Action.DiskFault
                || action instanceof Action.Wipe;
    }

    /** Lists the non-default settings and the active faults of one direction of a link. */
    public List<String> describeLink(SimServer from, SimServer to) {
        List<String> descriptions = new ArrayList<>();
        describeNetworkRule(from, to).ifPresent(descriptions::add);
        PartitionResolver.DirectedLink link = new PartitionResolver.DirectedLink(from, to);
        for (AppliedFault fault : faults.applied()) {
            fault.action
                    .filter(action -> fault.isActive() && fault.links.contains(link))
                    .ifPresent(action -> descriptions.add(formatWithId(action, fault)));
        }
        return descriptions;
    }

    /** Describes how the scenario's {@code network} section differs from the defaults for this link. */
    private Optional<String> describeNetworkRule(SimServer from, SimServer to) {
        boolean sameCluster = from.cluster().equals(to.cluster());
        LinkRule rule = context.scenario().network().between(from.name(), to.name(), sameCluster);
        LinkRule defaultRule = sameCluster ? NetworkSpec.DEFAULT_ROUTE : NetworkSpec.DEFAULT_GATEWAY;
        List<String> fields = linkFields(
                rule.latency().filter(l -> !defaultRule.latency().equals(Optional.of(l))),
                rule.loss(),
                rule.bandwidth());
        rule.duplicate().ifPresent(probability -> fields.add("duplicate: " + formatNumber(probability)));
        rule.reorder().ifPresent(probability -> fields.add("reorder: " + formatNumber(probability)));
        rule.capacity().ifPresent(messages -> fields.add("capacity: " + messages));
        return fields.isEmpty() ? Optional.empty() : Optional.of("network" + formatFields(fields));
    }

    private static String formatWithId(Action.Fault action, AppliedFault fault) {
        return format(action) + " (" + fault.id + ")";
    }

    private static String format(Action.Fault action) {
        if (action instanceof Action.SlowLinks slow) {
            return slow.kind() + formatFields(linkFields(slow.latency(), slow.loss(), slow.bandwidth()));
        }
        if (action instanceof Action.SlowDisk slow) {
            return slow.kind()
                    + formatFields(List.of(slow.latency()
                            .map(latency -> "latency: " + latency.text())
                            .orElse("factor: " + formatNumber(slow.factor()))));
        }
        return action instanceof Action.Drop drop && drop.probability() < 1
                ? drop.text() + formatFields(List.of("probability: " + formatNumber(drop.probability())))
                : action.text();
    }

    private static List<String> linkFields(Optional<LatencySpec> latency, OptionalDouble loss, OptionalLong bandwidth) {
        List<String> fields = new ArrayList<>();
        latency.ifPresent(l -> fields.add("latency: " + l.text()));
        loss.ifPresent(probability -> fields.add("loss: " + formatNumber(probability)));
        bandwidth.ifPresent(bytes -> fields.add("bandwidth: " + SizeFormat.formatBandwidth(bytes)));
        return fields;
    }

    private static String formatFields(List<String> fields) {
        return " {" + String.join(", ", fields) + "}";
    }

    private static String formatNumber(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}
