package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.scenario.phrase.TopologySpecParser;

/** Checks that a one-line action parses to the same entry as its YAML equivalent. */
class ActionLineParserTest {
    private static final String HEADER =
            "scenario: t\nclusters: [{name: c1, servers: 3}, {name: c2, servers: 3}]\nstreams: [{name: ORDERS, consumers: [{name: NEW}]}]\ntimeline:\n";

    private static Scenario scenario() {
        return Scenario.builder("t", TopologySpecParser.parse("c1:3,c2:3")).build();
    }

    private static TimelineEntry parseLine(String line) {
        ActionLineParser.KnownAssets knownAssets =
                new ActionLineParser.KnownAssets(List.of("ORDERS"), List.of("ORDERS > NEW"));
        return ActionLineParser.parse("typed", 1, line, scenario(), knownAssets).entry();
    }

    private static TimelineEntry parseInFile(String entry) {
        return ScenarioReader.read("f", HEADER + "  - " + entry + "\n")
                .timeline()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '"',
            value = {
                "kill n1-c1; {kill: n1-c1}",
                "kill leader of ORDERS --for 10s --as victim; {kill: leader of ORDERS, for: 10s, as: victim}",
                "kill n1-c1, n2-c1; {kill: [n1-c1, n2-c1]}",
                "kill n1-c1 n2-c1; {kill: [n1-c1, n2-c1]}",
                "kill [n1-c1, n2-c1]; {kill: [n1-c1, n2-c1]}",
                "power off all but n1-c1 --within 2s --unsynced keep; {power off: {target: all but n1-c1, within: 2s, unsynced: keep}}",
                "lame duck n1-c1; {lame duck: n1-c1}",
                "restart n1-c1 --down-for 2s; {restart: {target: n1-c1, down for: 2s}}",
                "partition halves; {partition: halves}",
                "partition n1-c1 n2-c1 --from n3-c1; {partition: [[n1-c1, n2-c1], n3-c1]}",
                "partition n1-c1 | n2-c1 n3-c1; {partition: [n1-c1, [n2-c1, n3-c1]]}",
                "partition [[n1-c1], [n2-c1]] --direction to --for 5s; {partition: {groups: [[n1-c1], [n2-c1]], direction: to}, for: 5s}",
                "cut gateway c1 c2; {cut gateway: [c1, c2]}",
                "slow n1-c1 -> n2-c1 --latency 200ms; {slow: {link: n1-c1 -> n2-c1, latency: 200ms}}",
                "slow n1-c1 --latency 200ms; {slow: {target: n1-c1, latency: 200ms}}",
                "slow disk n1-c1 n2-c1 --latency 20ms; {slow disk: {servers: [n1-c1, n2-c1], latency: 20ms}}",
                "flip bits leader of ORDERS --file raft log; {flip bits: {servers: leader of ORDERS, file: raft log}}",
                "fill disk n1-c1 --for 5s; {fill disk: n1-c1, for: 5s}",
                "heal; {heal: all}",
                "heal n1-c1; {heal: n1-c1}",
                "advance 5s; {wait: 5s}",
                "until ORDERS has a leader within 20s; {when: ORDERS has a leader, within: 20s}",
                "until ORDERS > NEW is current; {when: ORDERS > NEW is current}",
                "nats stream cluster peer-remove ORDERS n1-c1 --force; {run: nats stream cluster peer-remove ORDERS n1-c1 --force}",
                "show nats stream report --raw; {show: nats stream report --raw}",
                "api $JS.API.STREAM.INFO.ORDERS {\"deleted_details\": true}; {api: {subject: $JS.API.STREAM.INFO.ORDERS, body: '{\"deleted_details\": true}'}}",
                "explain placement --replicas 3; {explain: placement --replicas 3}",
                "stop workload; {stop workload: all}",
                "settle; {settle: yes}",
                "add stream S --replicas 3 --subjects s.>; {add stream: {name: S, replicas: 3, subjects: s.>}}",
                "publish orders.new --payload hello --connect-to n1-c1; {publish: {to: orders.new, payload: hello, connect to: n1-c1}}",
                "fetch ORDERS > NEW --batch 5; {fetch: {consumer: ORDERS > NEW, batch: 5}}",
                "transfer leadership meta --to n1-c1; {transfer leadership: {group: meta, to: n1-c1}}",
                "mark here --we are; {mark: here --we are}",
            })
    void parsesLikeTheEquivalentFileEntry(String line, String entry) {
        assertThat(parseLine(line).toString().replaceFirst("SourceLocation\\[[^]]*]", ""))
                .isEqualTo(parseInFile(entry).toString().replaceFirst("SourceLocation\\[[^]]*]", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "kil n1-c1; 1:1: unknown action 'kil' (did you mean 'kill'?)",
                "kill n9-c1; 1:6: unknown server 'n9-c1' (did you mean 'n1-c1'?)",
                "kill; 1:5: 'kill' requires a target, as in 'kill n1'",
                "advance; 1:8: 'advance' requires a duration, as in 'advance 5s'",
                "advance 5; 1:9: invalid duration '5': missing unit (did you mean '5s'?)",
                "kill n1-c1 --fro 5s; 1:18: unknown key 'fro' (known: target, during, occurrence)",
                "until ORDERS is happy; 1:7: invalid condition 'ORDERS is happy' (closest form: 'X is current')",
                "wipe n1-c1 --for 5s; 1:18: 'for' is valid only with a reversible fault",
                "kill leader of ODRERS; 1:16: unknown stream 'ODRERS' (did you mean 'ORDERS'?)",
                "start that server; 1:7: 'that server' requires an earlier action",
                "explain why; 1:9: unknown explain topic 'why'",
                "heal F9; 1:6: unknown fault F9 (faults in the timeline: 0)",
                "api; 1:4: 'api' requires a subject, such as $JS.API.INFO",
                "budget; 1:7: 'budget' requires a value, as in 'budget unrestricted'",
                "kill n1-c1 --for 5s --for 6s; 1:27: '--for' is given twice",
                "kill n1-c1 --for; 1:17: '--for' has no value",
            })
    void reportsErrorsWithLocationAndHint(String line, String message) {
        assertThatThrownBy(() -> parseLine(line))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("typed:" + message);
    }

    @Test
    void listsAndDescribesVerbs() {
        assertThat(ActionLineParser.verbs())
                .contains("kill", "lame duck", "nats", "advance", "until", "partition", "explain");
        assertThat(ActionLineParser.describe("kill")).contains("Kills the server process (SIGKILL).");
    }
}
