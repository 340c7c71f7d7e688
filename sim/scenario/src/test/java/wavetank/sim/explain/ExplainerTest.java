package wavetank.sim.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.file.ScenarioReader;

class ExplainerTest {
    private static final String FIVE_SERVERS =
            """
            scenario: five servers
            servers: [{name: n1, tags: [ssd]}, n2, n3, n4, {name: n5, max_file: 1MiB}]
            meta leader: n4
            streams:
              - {name: ORDERS, replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 20 x 100B, consumers: [{name: NEW, leader: n1}]}
              - {name: SCRATCH, replicas: 1, placed on: [n2], messages: 5 x 100B}
              - {name: WIDE, replicas: 5, placed on: [n1, n2, n3, n4, n5]}
            """;

    private final ScenarioRun run = startRun(FIVE_SERVERS);

    private static ScenarioRun startRun(String text) {
        Scenario scenario = ScenarioReader.read("five.yaml", text);
        ScenarioRun run = new ScenarioRun(scenario, 3, CliStyle.MODERN, new NoOpOutput(), true);
        run.recordElections();
        run.startInteractive();
        return run;
    }

    private void execute(String... lines) {
        for (String line : lines) {
            run.execute(run.parseLine("test", 1, line).entry());
        }
    }

    private Explanation explain(String... words) {
        Explanation explanation = run.explain(List.of(words));
        assertThat(explanation.lines()).allMatch(line -> line.length() <= Explanation.WIDTH);
        return explanation;
    }

    @Test
    void resolvesStreamsOfOtherAccountsByName() {
        ScenarioRun shop = startRun(
                """
                scenario: two accounts
                servers: 4
                meta leader: n4
                accounts: [SHOP, BILLING]
                streams: [{name: INVOICES, account: BILLING, replicas: 3, placed on: [n1, n2, n3], leader: n2}]
                """);
        assertThat(shop.explain(List.of("quorum", "INVOICES")).text()).contains("quorum 2 of 3", "n2 is leader");
        assertThat(shop.explain(List.of("peer-remove", "n1")).text()).containsPattern("INVOICES.* n4");
        assertThat(shop.explain(List.of("placement", "--replicas", "3")).text()).contains("preferred initial leader");
    }

    @Test
    void placementNamesFirstFilterThatRejectedServer() {
        execute("kill n3", "advance 1s");
        assertThat(explain("placement", "ORDERS").text())
                .contains("Placement of ORDERS: 3 of 5 servers, in cluster C1, tags none", "at 00:00:01.000")
                .containsPattern("1 +n1 +leader")
                .containsPattern("- +n4 +not used .* 3 peers already selected");
        Explanation tagged = explain("placement", "--replicas", "3", "--tag", "ssd", "--max-bytes", "2MiB");
        assertThat(tagged.text())
                .containsPattern("n2 +refused .* lacks the tag ssd")
                .contains("The request would fail with: no suitable peers for placement, tags not matched ['ssd']");
        assertThat(explain("placement", "--replicas", "1", "--max-bytes", "2MiB")
                        .text())
                .containsPattern("n5 +refused .* has only \\d+ bytes free");
    }

    @Test
    void listsEveryVoteOfAnElection() {
        execute("kill n1", "until ORDERS has a leader");
        assertThat(explain("leader", "ORDERS").text())
                .containsPattern(
                        "ORDERS: n[23] has been leader since 00:00:0\\d\\.\\d+, term 2 \\(S-R3F-\\w+\\) +leaderless for \\d\\.\\d+ s")
                .containsPattern("00:00:00.000  n1 is killed \\(was leader\\); last seen by n2 at \\S+, n3 at")
                .containsPattern("n[23] starts an election for term 2, last entry 1:\\d+")
                .containsPattern("n[23] votes yes: has not voted in term 2, its last entry 1:\\d+ is not newer")
                .containsPattern("n[23] has 2 of 3 votes and wins term 2");
        assertThat(explain("leader", "SCRATCH").text()).contains("n2 has the only replica (R1)");
        assertThat(explain("leader", "ORDERS > NEW").facts()).containsKey("steps");
    }

    @Test
    void namesServersNeededToRestoreQuorum() {
        execute("kill n1", "partition n2 --from n3 n4 n5", "advance 20s");
        Explanation all = explain("quorum");
        assertThat(all.lines().get(0)).startsWith("Quorum of 5 groups: 0 safe, 3 at risk, 2 lost");
        assertThat(explain("quorum", "ORDERS").text())
                .contains("ORDERS: no quorum: 1 of 2 required peers available; no leader")
                .containsPattern("n1 +killed since 00:00:00.000 +none")
                .contains("1 of n1, n3 must become reachable to restore quorum");
        assertThat(explain("leader", "ORDERS").text()).contains("no leader", "no quorum: 1 of 2 required");
    }

    @Test
    void oldLeaderStillRespondsAfterQuorumLoss() {
        execute("kill n2 n3");
        assertThat(clientImpact("ORDERS"))
                .endsWith("STREAM.INFO gets a response from n1 as leader until it steps down, 10s to 20s after losing"
                        + " contact, and then without a leader field");
        assertThat(clientImpact("ORDERS > NEW"))
                .contains("CONSUMER.INFO gets a response from n1 as leader")
                .endsWith("with error 10008");
        assertThat(apiResponse("STREAM.INFO.ORDERS")).contains("\"leader\":\"n1\"");
        assertThat(apiResponse("CONSUMER.INFO.ORDERS.NEW")).contains("\"leader\":\"n1\"");
        execute("advance 21s");
        assertThat(clientImpact("ORDERS")).endsWith("STREAM.INFO gets a response from n1, without a leader field");
        assertThat(clientImpact("ORDERS > NEW")).endsWith("CONSUMER.INFO gets a response from n1, with error 10008");
        assertThat(apiResponse("STREAM.INFO.ORDERS")).contains("\"cluster\"").doesNotContain("\"leader\"");
        assertThat(apiResponse("CONSUMER.INFO.ORDERS.NEW")).contains("10008");
    }

    @Test
    void survivingFollowerRespondsAfterLeaderlessTimeout() {
        execute("kill n1 n2");
        assertThat(clientImpact("ORDERS"))
                .endsWith("STREAM.INFO times out until n3 detects the loss of the leader (at most 10 s), and"
                        + " then gets a response without a leader field");
        assertThat(apiResponse("STREAM.INFO.ORDERS")).contains("no response");
        execute("advance 5s");
        assertThat(clientImpact("ORDERS")).endsWith("STREAM.INFO gets a response from n3, without a leader field");
        assertThat(apiResponse("STREAM.INFO.ORDERS")).contains("\"cluster\"").doesNotContain("\"leader\"");
    }

    @Test
    void metaLeaderRespondsWhenNoReplicaIsRunning() {
        execute("kill n2");
        assertThat(clientImpact("SCRATCH"))
                .endsWith(
                        "STREAM.INFO gets a response from the meta leader with error 10118 once it considers all replicas offline");
        assertThat(apiResponse("STREAM.INFO.SCRATCH")).contains("no response");
        execute("advance 4m");
        assertThat(clientImpact("SCRATCH"))
                .endsWith("STREAM.INFO gets a response from the meta leader with error 10118");
        assertThat(apiResponse("STREAM.INFO.SCRATCH")).contains("10118");
        execute("kill n3 n4", "advance 30s");
        assertThat(clientImpact("SCRATCH")).contains("STREAM.INFO gets a response with error 10008");
        assertThat(apiResponse("STREAM.INFO.SCRATCH")).contains("10008");
    }

    /** Returns the part of the quorum explanation that describes what clients observe. */
    private String clientImpact(String group) {
        String text = joinLines(explain("quorum", group));
        return text.substring(text.indexOf("effect on clients: "));
    }

    private static String joinLines(Explanation explanation) {
        return String.join(" ", explanation.lines()).replaceAll(" +", " ");
    }

    private String apiResponse(String request) {
        execute("api $JS.API." + request);
        return run.lastOutput();
    }

    @Test
    void attributesLagToPartition() {
        execute("partition n3 --from n1 n2 n4 n5", "api $JS.API.INFO", "nats pub ORDERS x --count 30", "advance 12s");
        assertThat(explain("lag", "ORDERS", "n3").text())
                .contains("outdated: it is missing committed entries (raft.go Peers)", "n1 <-> n3 cut")
                .containsPattern("position +acknowledged entry \\d+ of \\d+ committed");
        assertThat(explain("lag", "ORDERS", "n2").text()).contains("current: it has all committed entries");
        assertThat(explain("lag", "ORDERS", "n1").text()).contains("current: it is the leader");
    }

    @Test
    void attributesLagToDiskAndLinkFaults() {
        execute("slow disk n3 --factor 1000", "slow n3 --latency 300ms", "advance 1s");
        assertThat(explain("lag", "ORDERS", "n3").text())
                .contains("n1 <-> n3 open, slow {latency: 300ms} (F2)")
                .contains("disk      slow disk {factor: 1000} (F1)");
        assertThat(explain("lag", "ORDERS", "n2").text())
                .contains("n1 <-> n2 open\n")
                .contains("disk      no fault");
        execute("heal F2", "slow n1 -> n3 --loss 0.05 --bandwidth 1MB/s", "drop heartbeat --to n3 --probability 0.5");
        assertThat(joinLines(explain("lag", "ORDERS", "n3")))
                .contains(
                        "n1 -> n3 open, slow {loss: 0.05, bandwidth: 1MB/s} (F3), drop heartbeat {probability: 0.5} (F4), reverse direction open");
        execute("slow disk n2 --latency 2ms --for 1s", "fill disk n2 --for 1s", "flip bits n2 --file 'raft log'");
        assertThat(explain("lag", "ORDERS", "n2").text())
                .contains("slow disk {latency: 2ms} (F5), fill disk n2 (F6), flip bits raft log of n2 (F7)");
        execute("advance 1s");
        assertThat(explain("lag", "ORDERS", "n2").text()).contains("disk      flip bits raft log of n2 (F7)");
    }

    @Test
    void attributesLagToConfiguredSlowNetwork() {
        String slow = FIVE_SERVERS + "network: {n1 -> n3: {latency: 1ms..300ms, loss: 0.01}}\n";
        assertThat(startRun(slow).explain(List.of("lag", "ORDERS", "n3")).text())
                .contains("n1 -> n3 open, network {latency: 1ms..300ms, loss: 0.01}, reverse direction open");
    }

    @Test
    void peerRemoveListsMovedShrunkAndLostStreams() {
        Explanation explanation = explain("peer-remove", "n2", "--all");
        assertThat(explanation.text())
                .startsWith(
                        "Removing n2 from C1 would\n  shrink the meta group from 5 to 4 peers (quorum 3, tolerates 1 failure, previously 2)\n")
                .containsPattern("move 2 streams: ORDERS -> n[45] \\(2.\\d KiB\\), SCRATCH -> n\\d \\(0 B\\)")
                .contains(
                        "leave 1 stream under-replicated: WIDE (R5) continues with 4 peers: no eligible server left in C1")
                .contains("lose the data of 1 stream: SCRATCH")
                .contains("drop 0 ephemeral consumers, move 1 durable")
                .contains("warning: n2 is online")
                .endsWith("This was a dry run; the cluster is unchanged.\n");
        assertThat(run.inspector().hasReplicas(new wavetank.sim.model.GroupRef.Stream("WIDE"), 5))
                .isTrue();
        assertThat(explain("peer-remove", "stream", "WIDE", "n5").text())
                .contains("(10075), but the peer would still be removed", "WIDE (R5) continues with 4 peers");
    }

    @Test
    void tracesStepBackToItsCause() {
        execute("nats pub ORDERS x --count 3", "advance 3s");
        long steps = run.cluster().loop().eventCount();
        boolean foundCause = false;
        for (long step = steps - 12; step <= steps; step++) {
            Explanation explanation = explain("step", Long.toString(step));
            foundCause |= explanation.facts().get("chain") instanceof List<?> chain && chain.size() >= 2;
        }
        assertThat(foundCause).isTrue();
        assertThat(explain("violation").text()).startsWith("No invariant has been violated so far.");
    }

    @Test
    void rejectsInvalidQuestionsWithHint() {
        assertRejected("unknown question 'why'", "why");
        assertRejected("'leader' requires a group: a stream, 'STREAM > CONSUMER' or meta", "leader");
        assertRejected("unknown stream 'ODERS' (did you mean 'ORDERS'?)", "placement", "ODERS");
        assertRejected("unknown consumer 'ORDERS > NEX' (did you mean 'ORDERS > NEW'?)", "leader", "ORDERS > NEX");
        assertRejected("n4 has no replica of ORDERS (peers: n1, n2, n3)", "lag", "ORDERS", "n4");
        assertRejected("invalid --replicas '9': expected 1 to 5", "placement", "--replicas", "9");
        assertRejected("unknown server 'n9'", "peer-remove", "n9");
        assertRejected("n4 is not a peer of ORDERS (peers: n1, n2, n3)", "peer-remove", "stream", "ORDERS", "n4");
        assertRejected("'step' requires a step number", "step", "0");
    }

    private void assertRejected(String message, String... words) {
        assertThatThrownBy(() -> explain(words))
                .isInstanceOf(InvalidQuestionException.class)
                .hasMessageStartingWith(message);
    }
}
