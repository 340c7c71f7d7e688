package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.stream.Discard;
import wavetank.sim.model.Action;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.NumericComparison.Operator;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.scenario.yaml.Key;

/** Parses a scenario that uses every feature of the format. */
final class FullScenarioTest {
    private static final Scenario SCENARIO =
            ScenarioReader.read("everything.yaml", ScenarioResources.text("everything.yaml"));

    @Test
    void coversEveryActionType() {
        Set<Class<?>> kinds = new TreeSet<>((a, b) -> a.getName().compareTo(b.getName()));
        Deque<Class<?>> pending = new ArrayDeque<>(List.of(Action.class));
        while (!pending.isEmpty()) {
            Class<?> type = pending.pop();
            if (type.isInterface()) {
                pending.addAll(List.of(type.getPermittedSubclasses()));
            } else {
                kinds.add(type);
            }
        }
        Set<Class<?>> parsed = SCENARIO.timeline().stream()
                .flatMap(entry -> entry.action().stream())
                .map(Object::getClass)
                .collect(Collectors.toSet());

        assertThat(parsed).containsExactlyInAnyOrderElementsOf(kinds);
    }

    @Test
    void actionKindsMatchTheirKeys() {
        List<String> keywords = ActionParser.ALL.stream().map(Key::name).toList();
        assertThat(SCENARIO.timeline().stream()
                        .flatMap(entry -> entry.action().stream())
                        .map(Action::kind)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(keywords);
    }

    @Test
    void parsesNamesSeedsAndEpoch() {
        assertThat(SCENARIO.topology().serverNames())
                .containsExactly("n1-east", "n2-east", "n3-east", "w1", "w2", "w3");
        assertThat(SCENARIO.seeds().stream()).containsExactly(7L, 1L, 2L, 3L);
        assertThat(SCENARIO.epoch()).isEqualTo(Instant.parse("2026-03-01T11:00:00Z"));
        assertThat(SCENARIO.config().sync()).contains(ServerConfig.Sync.ALWAYS);
        assertThat(SCENARIO.accounts()).extracting("name").containsExactly("BILLING", "APP", "$SYS");
    }

    @Test
    void parsesStreamsIntoApiConfigs() {
        StreamSpec orders = SCENARIO.streams().get(0);
        assertThat(orders.account()).isEqualTo("APP");
        assertThat(orders.config().maxAgeNanos()).isEqualTo(24L * 3600 * 1_000_000_000);
        assertThat(orders.config().discard()).isEqualTo(Discard.NEW);
        assertThat(orders.messages()).contains(new StreamSpec.Preload(1385, 9 * 1024));
        assertThat(SCENARIO.streams().get(1).account()).isEqualTo("BILLING");

        ConsumerSpec work = orders.consumers().get(0);
        assertThat(work.config().durableName()).isEqualTo("WORK");
        assertThat(work.config().ackPolicy()).isEqualTo(AckPolicy.EXPLICIT);
        ConsumerSpec tail = orders.consumers().get(1);
        assertThat(tail.config().isDurable()).isFalse();
        assertThat(tail.config().isPull()).isFalse();
    }

    @Test
    void theMostSpecificLinkRuleWins() {
        LinkRule forward = SCENARIO.network().between("n1-east", "n2-east", true);
        LinkRule reverse = SCENARIO.network().between("n2-east", "n1-east", true);
        assertThat(forward.loss()).hasValue(0.5);
        assertThat(reverse.loss()).hasValue(0.01);
        assertThat(forward.latency()).isEqualTo(reverse.latency());
    }

    @Test
    void workloadsHaveNames() {
        assertThat(SCENARIO.workloads())
                .extracting(WorkloadSpec::name)
                .containsExactly("load", "readers", "get", "purge", "delete messages");
    }

    @Test
    void requestBodyIsConvertedToJsonAndKeepsItsPlaceholders() {
        List<Action.Api> requests = SCENARIO.timeline().stream()
                .map(TimelineEntry::action)
                .flatMap(action -> action.stream())
                .filter(Action.Api.class::isInstance)
                .map(Action.Api.class::cast)
                .toList();
        assertThat(requests.get(0).body().expand(s -> "n1-east"))
                .isEqualTo("{\"peer\":\"n1-east\",\"n\":1,\"f\":0.5,\"t\":true,\"e\":null,\"l\":[\"x\"]}");
        assertThat(requests.get(1).body().text()).isEqualTo("{\"a\": 1}");
    }

    @Test
    void parsesLimitOnAllowedAnomalies() {
        assertThat(SCENARIO.allow().get(0).count()).contains(NumericComparison.of(Operator.AT_MOST, 5_000));
    }

    @Test
    void jsonSchemaListsEveryAction() {
        JsonNode schema = new ObjectMapper().readTree(SchemaWriter.schema());
        JsonNode entry = schema.at("/properties/timeline/items/properties");
        assertThat(ActionParser.ALL)
                .allSatisfy(key -> assertThat(entry.has(key.name())).isTrue());
        assertThat(schema.at("/required/0").asString()).isEqualTo("scenario");
        assertThat(schema.at("/additionalProperties").asBoolean()).isFalse();
    }
}
