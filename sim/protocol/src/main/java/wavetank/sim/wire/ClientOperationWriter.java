package wavetank.sim.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import wavetank.sim.json.WireJson;

/** Serializer for client operations; the inverse of {@link ClientOperationParser}. */
public final class ClientOperationWriter {
    private ClientOperationWriter() {}

    /**
     * Returns the wire form of an operation.
     *
     * @throws IllegalArgumentException for a {@link ClientOperation.Malformed}, which has no wire form
     */
    public static byte[] write(ClientOperation operation) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (operation instanceof ClientOperation.Connect connect) {
            writeUtf8(out, "CONNECT ");
            out.writeBytes(WireJson.connect(connect.options()));
        } else if (operation instanceof ClientOperation.Ping) {
            writeUtf8(out, "PING");
        } else if (operation instanceof ClientOperation.Pong) {
            writeUtf8(out, "PONG");
        } else if (operation instanceof ClientOperation.Subscribe s) {
            writeUtf8(out, "SUB " + s.subject() + (s.queue().isEmpty() ? " " : " " + s.queue() + " ") + s.sid());
        } else if (operation instanceof ClientOperation.Unsubscribe u) {
            writeUtf8(out, "UNSUB " + u.sid() + (u.max() == 0 ? "" : " " + u.max()));
        } else if (operation instanceof ClientOperation.Publish p) {
            writePublish(out, p);
        } else {
            throw new IllegalArgumentException(operation.toString());
        }
        writeUtf8(out, "\r\n");
        return out.toByteArray();
    }

    private static void writePublish(ByteArrayOutputStream out, ClientOperation.Publish p) {
        boolean withoutHeaders = p.headers().length == 0;
        writeUtf8(
                out,
                (withoutHeaders ? "PUB " : "HPUB ")
                        + p.subject()
                        + (p.reply().isEmpty() ? " " : " " + p.reply() + " "));
        writeUtf8(
                out,
                (withoutHeaders ? "" : p.headers().length + " ") + (p.headers().length + p.body().length) + "\r\n");
        out.writeBytes(p.headers());
        out.writeBytes(p.body());
    }

    private static void writeUtf8(ByteArrayOutputStream out, String text) {
        out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
