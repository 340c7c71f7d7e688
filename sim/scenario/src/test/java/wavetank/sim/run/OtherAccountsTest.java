package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Checks that a scenario can refer to streams outside its first account by name. */
final class OtherAccountsTest {
    private static final String SCENARIO =
            """
            scenario: two accounts
            servers: 3
            accounts: [SHOP, BILLING]
            streams:
              - {name: ORDERS, replicas: 3, leader: n1}
              - {name: INVOICES, account: BILLING, replicas: 3, leader: n2, consumers: [{name: LEDGER, leader: n3}]}
            """;

    @Test
    void conditionsAndSelectorsResolveStreamsInOtherAccounts() {
        CompletedRun outcome = CompletedRun.run(
                SCENARIO
                        + """
                timeline:
                  - {at: 1s, kill: leader of INVOICES}
                  - {when: INVOICES leader changed, within: 20s}
                  - {start: n2}
                  - {when: INVOICES > LEDGER is current, within: 20s}
                expect: [new leader of INVOICES within: 20s, 'replicas of INVOICES: equal']
                """);
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.clusterEvents()).anyMatch(event -> event.startsWith("INVOICES: "));
    }

    /** If setup did not override placement, the consumer could be placed on any of the stream's three servers. */
    @Test
    void singleReplicaConsumerIsPlacedOnRequestedLeader() {
        for (String server : new String[] {"n1", "n2", "n3"}) {
            CompletedRun outcome = CompletedRun.run(SCENARIO.replace(
                            "{name: LEDGER, leader: n3}", "{name: LEDGER, replicas: 1, leader: " + server + "}")
                    + "expect: [INVOICES > LEDGER leader is " + server + "]\n");
            assertThat(outcome.failures()).isEmpty();
        }
    }
}
