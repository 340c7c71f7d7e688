package wavetank.sim.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

final class ClientOperationParserTest {
    private static final String CLIENT_INPUT = String.join(
            "\r\n",
            "CONNECT {\"headers\":true,\"user\":\"app\"}",
            "PING",
            "SUB a.*  1",
            "SUB b q 2",
            "UNSUB 2 ",
            "UNSUB 1 5",
            "PUB a.b 5",
            "hello",
            "PUB a.c r.1 0",
            "",
            "HPUB a.d 18 20",
            "NATS/1.0\r\nK: v\r\n\r\nhi",
            "PONG\npub x 3",
            "\r\n!",
            "");

    private static List<String> read(byte[] bytes, int chunkSize) {
        ClientOperationParser parser = new ClientOperationParser();
        List<String> operations = new ArrayList<>();
        for (int offset = 0; offset < bytes.length; offset += chunkSize) {
            parser.parse(
                    bytes,
                    offset,
                    Math.min(chunkSize, bytes.length - offset),
                    operation -> operations.add(describe(operation)));
        }
        return operations;
    }

    private static String describe(ClientOperation operation) {
        return operation instanceof ClientOperation.Publish p
                ? "Publish " + p.subject() + " [" + p.reply() + "] " + p.headers().length + " " + ascii(p.body())
                : operation.toString();
    }

    private static String ascii(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII).replace("\r\n", "|");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void readsEveryOperation() {
        List<String> operations = read(bytes(CLIENT_INPUT), 1 << 20);
        assertThat(operations.subList(1, operations.size()))
                .containsExactly(
                        "Ping[]",
                        "Subscribe[subject=a.*, queue=, sid=1]",
                        "Subscribe[subject=b, queue=q, sid=2]",
                        "Unsubscribe[sid=2, max=0]",
                        "Unsubscribe[sid=1, max=5]",
                        "Publish a.b [] 0 hello",
                        "Publish a.c [r.1] 0 ",
                        "Publish a.d [] 18 hi",
                        "Pong[]",
                        "Publish x [] 0 |!");
    }

    @Property(tries = 100)
    void resultDoesNotDependOnChunking(@ForAll @IntRange(min = 1, max = 60) int chunkSize) {
        assertThat(read(bytes(CLIENT_INPUT), chunkSize)).isEqualTo(read(bytes(CLIENT_INPUT), 1 << 20));
    }

    @Property(tries = 1_000)
    void arbitraryInputYieldsAtMostOneFinalError(
            @ForAll("protocolFragments") @Size(max = 12) List<String> parts,
            @ForAll @IntRange(min = 1, max = 9) int chunkSize) {
        List<String> operations = read(bytes(String.join("", parts)), chunkSize);
        long errors = operations.stream()
                .filter(operation -> operation.startsWith("Malformed"))
                .count();
        assertThat(errors).isLessThanOrEqualTo(1);
        if (errors == 1) {
            assertThat(operations.get(operations.size() - 1)).startsWith("Malformed");
        }
    }

    @Provide
    Arbitrary<List<String>> protocolFragments() {
        return Arbitraries.of(
                        "PUB ",
                        "HPUB ",
                        "SUB ",
                        "UNSUB ",
                        "CONNECT ",
                        "PING",
                        "\r\n",
                        "\n",
                        " ",
                        "\t",
                        "a.b",
                        "1",
                        "99999999999",
                        "-1",
                        "{",
                        "{}",
                        "{\"protocol\":1e999}",
                        "{\"verbose\":\"x\"}",
                        "NATS/1.0\r\n\r\n",
                        "\u0000",
                        "\u00fc",
                        "x",
                        "12 12",
                        "+OK",
                        "{\"user\":{\"a\":[[[[",
                        "INFO {}")
                .list();
    }

    @Test
    void rejectsOverlongControlLineOnce() {
        ClientOperationParser parser = new ClientOperationParser();
        List<ClientOperation> operations = new ArrayList<>();
        byte[] overlongLine = bytes("SUB " + "a".repeat(5_000));
        parser.parse(overlongLine, 0, overlongLine.length, operations::add);
        parser.parse(overlongLine, 0, overlongLine.length, operations::add);
        assertThat(operations).containsExactly(new ClientOperation.Malformed("maximum control line exceeded"));
    }
}
