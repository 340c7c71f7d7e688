package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** Tests that random sequences of valid and invalid protocol commands do not affect other clients. */
final class ProtocolFuzzTest {
    private static final ProtocolHarness HARNESS = ProtocolHarness.of("C1:3", 9);

    @Property(tries = 100)
    void invalidCommandsDoNotAffectOtherClients(@ForAll("commandSequences") @Size(max = 15) List<String> parts) {
        int initialConnectionCount = HARNESS.driver().connectionCount();
        long client = HARNESS.connect(0);
        for (String part : parts) {
            HARNESS.send(client, part);
        }
        HARNESS.runFor(1_000);
        if (!HARNESS.isClosed(client)) {
            HARNESS.handle(new ExternalInput.Disconnected(client));
        }
        assertThat(HARNESS.driver().connectionCount()).isEqualTo(initialConnectionCount);
        assertThat(runValidClient()).contains("MSG test 1 2\r\nok\r\n");
    }

    private static String runValidClient() {
        long client = HARNESS.login(1, ProtocolHarness.APP_CONNECT);
        HARNESS.send(client, "SUB test 1\r\nPUB test 2\r\nok\r\n");
        String received = HARNESS.receive(client);
        HARNESS.handle(new ExternalInput.Disconnected(client));
        return received;
    }

    @Provide
    Arbitrary<List<String>> commandSequences() {
        return Arbitraries.of(
                        ProtocolHarness.APP_CONNECT,
                        ProtocolHarness.APP_CONNECT,
                        ProtocolHarness.ADMIN_CONNECT,
                        "PING\r\n",
                        "PONG\r\n",
                        "CONNECT {}\r\n",
                        "CONNECT {\"protocol\":99999999999999999999}\r\n",
                        "SUB > 1\r\n",
                        "SUB *.* q 2\r\n",
                        "SUB a..b 3\r\n",
                        "SUB r 4\r\n",
                        "UNSUB 1\r\n",
                        "UNSUB 4 1\r\n",
                        "UNSUB 4 99999999999999999999\r\n",
                        "PUB . 0\r\n\r\n",
                        "PUB .. r 0\r\n\r\n",
                        "PUB $JS.API. r 0\r\n\r\n",
                        "PUB $JS.API.STREAM.CREATE. r 2\r\n{}\r\n",
                        "PUB $JS.API.STREAM.CREATE.X r 14\r\n{\"name\":\"X..\"}\r\n",
                        "PUB $JS.API.STREAM.INFO r 0\r\n\r\n",
                        "PUB $JS.API.CONSUMER.MSG.NEXT.a r 2\r\n{]\r\n",
                        "PUB $JS.API.CONSUMER.CREATE r 2\r\n{]\r\n",
                        "PUB $JS.API.STREAM.NAMES r 14\r\n{\"offset\":1e9}\r\n",
                        "PUB $JS.ACK.a.b.c.d.e.f.g r 4\r\n+ACK\r\n",
                        "PUB $JS.ACK.a.b.1.99999999999999999999.1.1.1 r 4\r\n-NAK\r\n",
                        "PUB $SYS.REQ.SERVER.PING r 3\r\n{a}\r\n",
                        "PUB $SYS.REQ.SERVER.PING.JSZ r 2\r\n[]\r\n",
                        "PUB $SYS.REQ.USER.INFO r 0\r\n\r\n",
                        "PUB $WAVETANK.CTL.KILL r 2\r\nnx\r\n",
                        "PUB $WAVETANK.CTL.DO r 6\r\n\u0000\u0001 --x\r\n",
                        "PUB $WAVETANK.CTL. r 0\r\n\r\n",
                        "HPUB a r 12 12\r\nNATS/1.0\r\n\r\n\r\n",
                        "HPUB a r 6 6\r\n::\r\n::\r\n",
                        "HPUB a 5 3\r\n",
                        "PUB a 5\r\nhello!\r\n",
                        "\r\n",
                        "\u0000\u0000",
                        "GET / HTTP/1.1\r\n\r\n",
                        "SUB ")
                .list();
    }
}
