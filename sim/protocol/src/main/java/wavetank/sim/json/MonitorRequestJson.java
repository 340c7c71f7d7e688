package wavetank.sim.json;

import java.util.function.Function;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoType;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of monitoring requests. Options and server filter share one flat object, in an order that depends on the
 * endpoint.
 */
final class MonitorRequestJson {
    private MonitorRequestJson() {}

    /**
     * Parses a monitoring request. {@code service} is the last subject token; an unknown one is treated as an endpoint
     * that takes no body.
     */
    static ApiRequest read(String service, byte[] body) {
        return switch (service) {
            case "IDZ" -> new ApiRequest.Monitor(new MonitorOptions.Idz(), EventFilter.ALL); // IDZ ignores its body.
            case "VARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Varz());
            case "EXPVARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Expvarz());
            case "HEALTHZ" -> read(body, RequestTypes.HEALTHZ, MonitorRequestJson::readHealthz);
            case "RAFTZ" ->
                read(
                        body,
                        RequestTypes.RAFTZ,
                        in -> new MonitorOptions.Raftz(in.string("account"), in.string("group")));
            case "CONNZ" -> read(body, RequestTypes.CONNZ, MonitorRequestJson::readConnz);
            case "ROUTEZ" ->
                read(
                        body,
                        RequestTypes.ROUTEZ,
                        in -> new MonitorOptions.Routez(in.bool("subscriptions"), in.bool("subscriptions_detail")));
            case "GATEWAYZ" -> read(body, RequestTypes.GATEWAYZ, MonitorRequestJson::readGatewayz);
            case "LEAFZ" ->
                read(
                        body,
                        RequestTypes.LEAFZ,
                        in -> new MonitorOptions.Leafz(in.bool("subscriptions"), in.string("account")));
            default -> readRemaining(service, body);
        };
    }

    private static ApiRequest readRemaining(String service, byte[] body) {
        return switch (service) {
            case "ACCOUNTZ" ->
                read(body, RequestTypes.ACCOUNTZ, in -> new MonitorOptions.Accountz(in.string("account")));
            case "INFO" -> read(body, RequestTypes.ACCOUNT_INFO, in -> new MonitorOptions.AccountInfo());
            case "SUBSZ" -> read(body, RequestTypes.SUBSZ, MonitorRequestJson::readSubsz);
            case "ACCSTATZ", "STATZ" ->
                read(
                        body,
                        RequestTypes.ACCSTATZ,
                        in -> new MonitorOptions.Accstatz(in.strings("accounts"), in.bool("include_unused")));
            case "IPQUEUESZ" ->
                read(
                        body,
                        RequestTypes.IPQUEUESZ,
                        in -> new MonitorOptions.Ipqueuesz(in.bool("all"), in.string("filter")));
            case "PROFILEZ" ->
                read(
                        body,
                        RequestTypes.PROFILEZ,
                        in -> new MonitorOptions.Profilez(in.string("name"), in.integer("debug")));
            case "KICK" -> read(body, RequestTypes.KICK, in -> new MonitorOptions.Kick(in.number("cid")));
            default -> RequestReader.expectNoBody(body);
        };
    }

    private static ApiRequest read(byte[] body, GoType.Struct type, Function<JsonObject, MonitorOptions> options) {
        if (body.length == 0) {
            JsonObject emptyObject = JsonObject.parse(new byte[] {'{', '}'});
            return new ApiRequest.Monitor(options.apply(emptyObject), EventFilter.ALL);
        }
        return RequestReader.readLenient(
                body, type, in -> new ApiRequest.Monitor(options.apply(in), RequestReader.readFilter(in)));
    }

    private static MonitorOptions readHealthz(JsonObject in) {
        return new MonitorOptions.Healthz(
                in.bool("js-enabled"),
                in.bool("js-enabled-only"),
                in.bool("js-server-only"),
                in.bool("js-meta-only"),
                in.string("account"),
                in.string("stream"),
                in.string("consumer"),
                in.bool("details"));
    }

    private static MonitorOptions readConnz(JsonObject in) {
        return new MonitorOptions.Connz(
                in.string("sort"),
                in.bool("auth"),
                in.bool("subscriptions"),
                in.bool("subscriptions_detail"),
                in.integer("offset"),
                in.integer("limit"),
                in.number("cid"),
                in.string("mqtt_client"),
                in.integer("state"),
                in.string("user"),
                in.string("acc"),
                in.string("filter_subject"));
    }

    private static MonitorOptions readGatewayz(JsonObject in) {
        return new MonitorOptions.Gatewayz(
                in.string("name"),
                in.bool("accounts"),
                in.string("account_name"),
                in.bool("subscriptions"),
                in.bool("subscriptions_detail"));
    }

    private static MonitorOptions readSubsz(JsonObject in) {
        return new MonitorOptions.Subsz(
                in.integer("offset"),
                in.integer("limit"),
                in.bool("subscriptions"),
                in.string("account"),
                in.string("test"));
    }

    // ---- writing

    static void write(GoJsonWriter out, ApiRequest.Monitor request) {
        MonitorOptions options = request.options();
        if (options instanceof MonitorOptions.Raftz raftz) {
            RequestWriter.writeFilter(out, request.filter());
            out.string("account", raftz.account());
            out.string("group", raftz.group());
        } else if (options instanceof MonitorOptions.Ipqueuesz queues) {
            RequestWriter.writeFilter(out, request.filter());
            out.bool("all", queues.all());
            out.string("filter", queues.filter());
        } else {
            writeOptions(out, options);
            RequestWriter.writeFilter(out, request.filter());
        }
    }

    private static void writeOptions(GoJsonWriter out, MonitorOptions options) {
        if (options instanceof MonitorOptions.Healthz healthz) {
            out.boolUnlessFalse("js-enabled", healthz.jsEnabled());
            out.boolUnlessFalse("js-enabled-only", healthz.jsEnabledOnly());
            out.boolUnlessFalse("js-server-only", healthz.jsServerOnly());
            out.boolUnlessFalse("js-meta-only", healthz.jsMetaOnly());
            out.stringUnlessEmpty("account", healthz.account());
            out.stringUnlessEmpty("stream", healthz.stream());
            out.stringUnlessEmpty("consumer", healthz.consumer());
            out.boolUnlessFalse("details", healthz.details());
        } else if (options instanceof MonitorOptions.Connz connz) {
            writeConnz(out, connz);
        } else if (options instanceof MonitorOptions.Routez routez) {
            out.bool("subscriptions", routez.subscriptions());
            out.bool("subscriptions_detail", routez.subscriptionsDetail());
        } else if (options instanceof MonitorOptions.Gatewayz gatewayz) {
            out.string("name", gatewayz.name());
            out.bool("accounts", gatewayz.accounts());
            out.string("account_name", gatewayz.accountName());
            out.bool("subscriptions", gatewayz.accountSubscriptions());
            out.bool("subscriptions_detail", gatewayz.accountSubscriptionsDetail());
        } else {
            writeRemainingOptions(out, options);
        }
    }

    private static void writeConnz(GoJsonWriter out, MonitorOptions.Connz connz) {
        out.string("sort", connz.sort());
        out.bool("auth", connz.auth());
        out.bool("subscriptions", connz.subscriptions());
        out.bool("subscriptions_detail", connz.subscriptionsDetail());
        out.number("offset", connz.offset());
        out.number("limit", connz.limit());
        out.number("cid", connz.cid());
        out.string("mqtt_client", connz.mqttClient());
        out.number("state", connz.state());
        out.string("user", connz.user());
        out.string("acc", connz.account());
        out.string("filter_subject", connz.filterSubject());
    }

    private static void writeRemainingOptions(GoJsonWriter out, MonitorOptions options) {
        if (options instanceof MonitorOptions.Leafz leafz) {
            out.bool("subscriptions", leafz.subscriptions());
            out.string("account", leafz.account());
        } else if (options instanceof MonitorOptions.Accountz accountz) {
            out.string("account", accountz.account());
        } else if (options instanceof MonitorOptions.Subsz subsz) {
            out.number("offset", subsz.offset());
            out.number("limit", subsz.limit());
            out.bool("subscriptions", subsz.subscriptions());
            out.stringUnlessEmpty("account", subsz.account());
            out.stringUnlessEmpty("test", subsz.test());
        } else if (options instanceof MonitorOptions.Accstatz accstatz) {
            out.strings("accounts", accstatz.accounts());
            out.bool("include_unused", accstatz.unused());
        } else if (options instanceof MonitorOptions.Profilez profilez) {
            out.string("name", profilez.name());
            out.number("debug", profilez.debug());
        } else if (options instanceof MonitorOptions.Kick kick) {
            out.number("cid", kick.cid());
        }
    }
}
