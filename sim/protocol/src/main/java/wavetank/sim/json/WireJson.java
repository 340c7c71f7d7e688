package wavetank.sim.json;

import com.google.common.io.BaseEncoding;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.kernel.NameHash;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of the client protocol ({@code INFO}, {@code CONNECT}) and of the responses to wavetank's own control
 * requests. A client uses control requests to inject faults into a simulated cluster to which it is connected over TCP.
 */
public final class WireJson {
    /** NATS {@code JSApiLevel}. */
    private static final int API_LEVEL = 4;

    private static final String GO_VERSION = "go1.26.8";

    private WireJson() {}

    /** Returns the argument of {@code INFO}, with fields in the server's order. */
    public static byte[] info(InfoMessage message) {
        return GoJsonWriter.object(out -> {
            out.string("server_id", message.serverId());
            out.string("server_name", message.serverName());
            out.string("version", message.version());
            out.number("proto", 1);
            out.string("go", GO_VERSION);
            out.string("host", message.host());
            out.number("port", message.port());
            out.bool("headers", true);
            out.bool("auth_required", true);
            out.number("max_payload", message.maxPayload());
            out.bool("jetstream", true);
            out.numberUnlessZero("client_id", message.clientId());
            out.string("client_ip", "127.0.0.1");
            out.string("cluster", message.cluster());
            out.stringsUnlessEmpty("connect_urls", message.connectUrls());
            out.boolUnlessFalse("ldm", message.lameDuck());
            if (!message.account().isEmpty()) {
                out.bool("connect_info", true);
                out.string("remote_account", message.account());
                out.boolUnlessFalse("acc_is_sys", message.systemAccount());
            }
            out.number("api_lvl", API_LEVEL);
            out.string("xkey", placeholderCurveKey(message.serverId()));
        });
    }

    /**
     * Returns a placeholder for the server's public curve key: {@code X} plus 55 characters. The simulator encrypts
     * nothing.
     */
    private static String placeholderCurveKey(String serverId) {
        byte[] seed = NameHash.digest(serverId).getBytes(StandardCharsets.US_ASCII);
        return "X" + BaseEncoding.base32().encode(seed).substring(0, 55);
    }

    /** Parses the argument of {@code CONNECT}, or returns null if it is not a JSON object. */
    public static @Nullable ConnectOptions readConnect(byte[] body) {
        JsonObject in;
        try {
            in = JsonObject.parse(body);
            return new ConnectOptions(
                    boolOrDefault(in, "verbose", true),
                    boolOrDefault(in, "pedantic", true),
                    boolOrDefault(in, "echo", true),
                    boolOrDefault(in, "headers", false),
                    boolOrDefault(in, "no_responders", false),
                    in.string("user"),
                    in.string("pass"),
                    in.string("account"),
                    in.bool("new_account"),
                    in.string("name"),
                    in.string("lang"),
                    in.string("version"),
                    in.integer("protocol"));
        } catch (JsonException e) {
            return null;
        }
    }

    private static boolean boolOrDefault(JsonObject in, String name, boolean defaultValue) {
        return in.has(name) ? in.bool(name) : defaultValue;
    }

    /** Returns the response to {@code $SYS.REQ.USER.INFO}. */
    public static byte[] userInfo(ServerInfo server, String user, String account) {
        return GoJsonWriter.object(out -> {
            ApiJson.write(out, "server", server);
            out.object("data", nested -> {
                nested.string("user", user);
                nested.string("account", account);
                nested.string("account_name", account);
            });
        });
    }

    /** Returns the error response to a control request. */
    public static byte[] error(String text) {
        return GoJsonWriter.object(out -> out.string("error", text));
    }

    /** Returns the success response to a control request, carrying the command's output. */
    public static byte[] ok(String text) {
        return GoJsonWriter.object(out -> out.string("ok", text));
    }

    /** Returns the output in a control response, or null if it is an error response. */
    public static @Nullable String readOk(byte[] body) {
        JsonObject in = JsonObject.parse(body);
        return in.has("ok") ? in.string("ok") : null;
    }

    /** Returns the error message in a control response. */
    public static String readError(byte[] body) {
        return JsonObject.parse(body).string("error");
    }

    /** Returns the argument of {@code CONNECT} for these options. */
    public static byte[] connect(ConnectOptions options) {
        return GoJsonWriter.object(out -> {
            out.bool("verbose", options.verbose());
            out.bool("pedantic", options.pedantic());
            out.bool("echo", options.echo());
            out.bool("headers", options.headers());
            out.bool("no_responders", options.noResponders());
            out.stringUnlessEmpty("user", options.user());
            out.stringUnlessEmpty("pass", options.password());
            out.stringUnlessEmpty("account", options.account());
            out.boolUnlessFalse("new_account", options.newAccount());
            out.string("name", options.name());
            out.string("lang", options.language());
            out.string("version", options.version());
            out.number("protocol", options.protocol());
        });
    }

    /** Decodes a body as UTF-8. */
    public static String decodeUtf8(byte[] body) {
        return new String(body, StandardCharsets.UTF_8);
    }
}
