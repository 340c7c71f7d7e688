package wavetank.sim.scenario.file;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Rate;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.text.SizeFormat;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.NetworkSpec.PairRule;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;

/**
 * Formats a scenario's topology, network, streams and workloads as YAML with comments. It omits the timeline and the
 * sections after it.
 */
public final class ScenarioWriter {
    private static final int MAX_LINE_WIDTH = 118;

    private ScenarioWriter() {}

    public static String format(Scenario scenario, CommentSource comments) {
        Map<String, String> sections = new LinkedHashMap<>();
        sections.put("scenario", "scenario: " + TopologyWriter.quote(scenario.title()) + "\n");
        boolean isDefaultProfile = scenario.profile() == ServerProfile.V2_14_5;
        sections.put(
                "server",
                isDefaultProfile ? "" : "server: " + scenario.profile().keyword() + "\n");
        sections.put("clusters", TopologyWriter.formatTopologyKeys(scenario));
        sections.put(
                "meta leader",
                scenario.metaLeader()
                        .map(name -> "meta leader: " + TopologyWriter.quote(name) + "\n")
                        .orElse(""));
        sections.put("config", formatConfig(scenario.config()));
        sections.put("network", formatNetwork(scenario.network()));
        sections.put("streams", formatStreams(scenario, comments));
        sections.put("workload", formatWorkloads(scenario));
        StringBuilder text = new StringBuilder();
        sections.forEach((key, section) -> {
            comments.commentsAbove(key).forEach(comment -> text.append(formatComment(comment)));
            text.append(section);
        });
        return text.toString();
    }

    /** Formats text as a word-wrapped YAML comment. */
    public static String formatComment(String comment) {
        StringBuilder text = new StringBuilder("#");
        int column = 1;
        for (String word : comment.split("\\s+", -1)) {
            if (column + word.length() > MAX_LINE_WIDTH && column > 1) {
                text.append("\n#  ");
                column = 3;
            }
            text.append(' ').append(word);
            column += 1 + word.length();
        }
        return text.append('\n').toString();
    }

    private static String formatConfig(ServerConfig config) {
        return config.equals(ServerConfig.NONE) ? "" : "config: " + TopologyWriter.formatConfig(config) + "\n";
    }

    // Network

    private static String formatNetwork(NetworkSpec network) {
        if (network.equals(NetworkSpec.DEFAULT)) {
            return "";
        }
        StringBuilder text = new StringBuilder("network:\n");
        appendRule(text, "route", network.route(), NetworkSpec.DEFAULT_ROUTE);
        appendRule(text, "gateway", network.gateway(), NetworkSpec.DEFAULT_GATEWAY);
        for (PairRule pair : network.pairs()) {
            boolean isSymmetric = network.pairs().contains(new PairRule(pair.to(), pair.from(), pair.rule()));
            if (!isSymmetric || pair.from().compareTo(pair.to()) < 0) {
                String arrow = isSymmetric ? " <-> " : " -> ";
                appendRule(text, pair.from() + arrow + pair.to(), pair.rule(), LinkRule.EMPTY);
            }
        }
        return text.toString();
    }

    private static void appendRule(StringBuilder text, String links, LinkRule rule, LinkRule defaultRule) {
        if (!rule.equals(defaultRule)) {
            String latency = rule.latency().map(LatencySpec::text).orElse("").replace("µ", "u");
            text.append("  ")
                    .append(links)
                    .append(": {latency: ")
                    .append(TopologyWriter.quote(latency))
                    .append("}\n");
        }
    }

    // Streams and workloads

    private static String formatStreams(Scenario scenario, CommentSource comments) {
        StringBuilder text = new StringBuilder(scenario.streams().isEmpty() ? "" : "streams:\n");
        String defaultAccount = scenario.accounts().get(0).name();
        scenario.streams()
                .forEach(stream -> text.append(StreamSpecWriter.formatItem(stream, defaultAccount, comments)));
        return text.toString();
    }

    private static String formatWorkloads(Scenario scenario) {
        StringBuilder text = new StringBuilder(scenario.workloads().isEmpty() ? "" : "workload:\n");
        String defaultAccount = scenario.accounts().get(0).name();
        for (WorkloadSpec workload : scenario.workloads()) {
            List<String> parts = new ArrayList<>();
            String kind = workload instanceof WorkloadSpec.Consume ? "consume" : "publish";
            if (workload instanceof WorkloadSpec.Consume consume) {
                parts.add("stream: " + TopologyWriter.quote(consume.stream()));
                parts.add("consumer: " + TopologyWriter.quote(consume.consumer()));
            } else if (workload instanceof WorkloadSpec.Publish publish) {
                parts.add("to: " + TopologyWriter.quote(publish.subject()));
                parts.add("rate: " + formatRate(publish.rate()));
                parts.add("size: " + SizeFormat.format(publish.sizeBytes()));
            }
            if (!workload.common().account().equals(defaultAccount)) {
                parts.add("account: " + TopologyWriter.quote(workload.common().account()));
            }
            text.append("  - ")
                    .append(kind)
                    .append(": ")
                    .append(TopologyWriter.flowMap(parts))
                    .append('\n');
        }
        return text.toString();
    }

    private static String formatRate(Rate rate) {
        BigDecimal perSecond = BigDecimal.valueOf(rate.events() * Micros.SECOND)
                .divide(BigDecimal.valueOf(rate.perMicros()), 3, RoundingMode.HALF_UP);
        return perSecond.stripTrailingZeros().toPlainString() + "/s";
    }
}
