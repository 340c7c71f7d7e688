package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.ClusterFixture;

/** Tests {@code nats consumer} commands against simulated servers. */
final class ConsumerCommandsIntegrationTest {
    private static ClusterFixture fixture;

    @BeforeAll
    static void publishTenMessages() {
        fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);
        fixture.nats("pub orders.new x --count 10");
        fixture.nats("consumer add ORDERS PINNED --pull --pinned-groups a --defaults");
    }

    private static String stdout(String line) {
        CommandResult result = fixture.nats(line);
        assertThat(result.exit()).as(result.text()).isZero();
        return result.stdout();
    }

    @Test
    void resetPositionSurvivesEdit() {
        String position = "Stream sequence: 4\n";
        assertThat(stdout("consumer reset ORDERS NEW --sequence 5 -f")).contains(position);
        assertThat(stdout("consumer edit ORDERS NEW --max-deliver 9 -f")).contains(position);
    }

    /** After the reset, the consumer is ahead of its stream, which the invariant checker must accept. */
    @Test
    void consumerCanBeResetBeyondLastSequence() {
        fixture.nats("consumer add ORDERS LATER --pull --defaults");
        assertThat(stdout("consumer reset ORDERS LATER --sequence 500 -f")).contains("Stream sequence: 499\n");
    }

    @Test
    void copiedConsumerStartsAtFirstMessage() {
        assertThat(stdout("consumer copy ORDERS NEW NEWER --max-pending 7"))
                .contains("Name: NEWER\n", "Max Ack Pending: 7\n", "Unprocessed Messages: 10\n");
    }

    @Test
    void pausedConsumerRequiresApiLevelOne() {
        fixture.nats("consumer add ORDERS IDLE --pull --defaults");
        assertThat(stdout("consumer info ORDERS IDLE")).contains("Required API Level: 0 ");
        fixture.nats("consumer pause ORDERS IDLE 1h -f");
        fixture.advance(SECOND); // the replicas apply the change after the response
        assertThat(stdout("consumer info ORDERS IDLE")).contains("Required API Level: 1 ");
        fixture.nats("consumer resume ORDERS IDLE -f");
        fixture.advance(SECOND);
        assertThat(stdout("consumer info ORDERS IDLE")).contains("Required API Level: 0 ");
    }

    @Test
    void aPinnedClientCanBeUnpinnedOnce() {
        fixture.nats("request $JS.API.CONSUMER.MSG.NEXT.ORDERS.PINNED '{\"batch\":1,\"group\":\"a\"}'");
        assertThat(stdout("consumer find ORDERS --pinned")).isEqualTo("PINNED\n");
        assertThat(stdout("consumer unpin ORDERS PINNED a -f"))
                .matches("Unpinned client \\w{22} from Priority Group ORDERS > PINNED > a\n");
        assertThat(fixture.nats("consumer unpin ORDERS PINNED a -f").stderr())
                .isEqualTo("nats: error: no priority groups have pinned clients\n");
    }
}
