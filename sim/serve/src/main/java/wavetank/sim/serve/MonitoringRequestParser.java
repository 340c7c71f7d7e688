package wavetank.sim.serve;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Translates an HTTP monitoring request into a request to the equivalent system account service. */
final class MonitoringRequestParser {
    /**
     * A request to one server's monitoring service.
     *
     * @param service the service name, such as {@code JSZ}
     * @param body the JSON request body
     * @param error the error message for an invalid query, or an empty string
     */
    record ServiceRequest(String service, String body, String error) {}

    /**
     * Type of a query parameter (NATS {@code decodeBool}, {@code decodeInt}, …), with the type name and the Go parse
     * function that appear in the error message for an invalid value.
     */
    private enum ParameterType {
        TEXT("", "", ""),
        BOOLEAN("boolean", "ParseBool", "1|t|T|true|TRUE|True|0|f|F|false|FALSE|False"),
        INT("int", "Atoi", "[+-]?[0-9]{1,18}"),
        UINT64("uint64", "ParseUint", "[0-9]{1,18}"),
        STATE("state", "", "(?i)open|closed|any|all"),
        /** A boolean or the word {@code detail}. */
        SUBSCRIPTIONS("boolean", "ParseBool", BOOLEAN.pattern + "|(?i:detail)");

        private final String typeName;
        private final String goParseFunction;
        private final String pattern;

        ParameterType(String typeName, String goParseFunction, String pattern) {
            this.typeName = typeName;
            this.goParseFunction = goParseFunction;
            this.pattern = pattern;
        }

        boolean accepts(String value) {
            return this == TEXT || value.matches(pattern);
        }

        String formatError(String name, String value) {
            return this == STATE
                    ? "Error decoding state for " + value
                    : "Error decoding " + typeName + " for '" + name + "': strconv." + goParseFunction + ": parsing "
                            + quote(value) + ": invalid syntax";
        }

        /** Returns the value as a JSON literal. */
        String toJson(String value) {
            return switch (this) {
                case TEXT -> quote(value);
                case BOOLEAN, SUBSCRIPTIONS -> Boolean.toString("1tT".indexOf(value.charAt(0)) >= 0);
                case INT, UINT64 -> Long.toString(Long.parseLong(value));
                case STATE ->
                    switch (value.toLowerCase(Locale.ROOT)) {
                        case "open" -> "0";
                        case "closed" -> "1";
                        default -> "2";
                    };
            };
        }
    }

    /**
     * A query parameter.
     *
     * @param jsonFieldName the name of the corresponding JSON field in the service request
     */
    private record Parameter(String name, ParameterType type, String jsonFieldName) {}

    private static final Parameter SUBS = new Parameter("subs", ParameterType.SUBSCRIPTIONS, "subscriptions");
    private static final Parameter OFFSET = parameter("offset", ParameterType.INT);
    private static final Parameter LIMIT = parameter("limit", ParameterType.INT);
    private static final Parameter ACCOUNT = new Parameter("acc", ParameterType.TEXT, "account");

    /** The services that have an HTTP endpoint, with their parameters in validation order. */
    private static final Map<String, List<Parameter>> SERVICES = services();

    private MonitoringRequestParser() {}

    private static Map<String, List<Parameter>> services() {
        Map<String, List<Parameter>> services = new LinkedHashMap<>();
        services.put("VARZ", List.of());
        services.put(
                "JSZ",
                List.of(
                        parameter("accounts", ParameterType.BOOLEAN),
                        parameter("streams", ParameterType.BOOLEAN),
                        new Parameter("consumers", ParameterType.BOOLEAN, "consumer"),
                        new Parameter("direct-consumers", ParameterType.BOOLEAN, "direct_consumer"),
                        parameter("config", ParameterType.BOOLEAN),
                        OFFSET,
                        LIMIT,
                        new Parameter("leader-only", ParameterType.BOOLEAN, "leader_only"),
                        parameter("raft", ParameterType.BOOLEAN),
                        new Parameter("stream-leader-only", ParameterType.BOOLEAN, "stream_leader_only"),
                        ACCOUNT));
        services.put(
                "HEALTHZ",
                List.of(
                        parameter("js-enabled", ParameterType.BOOLEAN),
                        parameter("js-enabled-only", ParameterType.BOOLEAN),
                        parameter("js-server-only", ParameterType.BOOLEAN),
                        parameter("js-meta-only", ParameterType.BOOLEAN),
                        parameter("details", ParameterType.BOOLEAN),
                        parameter("account", ParameterType.TEXT),
                        parameter("stream", ParameterType.TEXT),
                        parameter("consumer", ParameterType.TEXT)));
        services.put(
                "CONNZ",
                List.of(
                        parameter("sort", ParameterType.TEXT),
                        parameter("auth", ParameterType.BOOLEAN),
                        SUBS,
                        OFFSET,
                        LIMIT,
                        parameter("cid", ParameterType.UINT64),
                        parameter("state", ParameterType.STATE),
                        parameter("user", ParameterType.TEXT),
                        parameter("acc", ParameterType.TEXT),
                        parameter("mqtt_client", ParameterType.TEXT)));
        services.put("ROUTEZ", List.of(SUBS));
        services.put(
                "GATEWAYZ",
                List.of(
                        SUBS,
                        new Parameter("accs", ParameterType.BOOLEAN, "accounts"),
                        new Parameter("gw_name", ParameterType.TEXT, "name"),
                        new Parameter("acc_name", ParameterType.TEXT, "account_name")));
        services.put("LEAFZ", List.of(SUBS, ACCOUNT));
        services.put("SUBSZ", List.of(SUBS, OFFSET, LIMIT, parameter("test", ParameterType.TEXT), ACCOUNT));
        services.put("RAFTZ", List.of(ACCOUNT, parameter("group", ParameterType.TEXT)));
        services.put("ACCOUNTZ", List.of(ACCOUNT));
        services.put("ACCSTATZ", List.of(new Parameter("unused", ParameterType.BOOLEAN, "include_unused")));
        services.put(
                "IPQUEUESZ",
                List.of(
                        parameter("all", ParameterType.BOOLEAN),
                        new Parameter("queues", ParameterType.TEXT, "filter")));
        return services;
    }

    private static Parameter parameter(String name, ParameterType type) {
        return new Parameter(name, type, name);
    }

    /** Returns an HTML page that links to every endpoint. */
    static String indexPage() {
        StringBuilder links = new StringBuilder("<html><body>\n");
        for (String service : SERVICES.keySet()) {
            String name = service.toLowerCase(Locale.ROOT);
            links.append("<a href=\"./" + name + "\">" + name + "</a><br/>\n");
        }
        return links.append("</body></html>\n").toString();
    }

    /** Parses a path and query. Returns empty if there is no such endpoint. */
    static Optional<ServiceRequest> parse(String target) {
        int queryStart = target.indexOf('?');
        String path = queryStart < 0 ? target : target.substring(0, queryStart);
        String service = path.equals("/subscriptionsz")
                ? "SUBSZ"
                : path.substring(Math.min(1, path.length())).toUpperCase(Locale.ROOT);
        List<Parameter> parameters = SERVICES.get(service);
        return parameters == null
                ? Optional.empty()
                : Optional.of(toServiceRequest(
                        service, parameters, parseQuery(queryStart < 0 ? "" : target.substring(queryStart + 1))));
    }

    /**
     * Parses a query string. The first of several values for a name wins, and undecodable values are ignored (Go
     * {@code URL.Query}).
     */
    private static Map<String, String> parseQuery(String query) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String part : query.split("&")) {
            int equalsIndex = part.indexOf('=');
            if (equalsIndex > 0) {
                urlDecode(part.substring(equalsIndex + 1))
                        .ifPresent(value -> values.putIfAbsent(part.substring(0, equalsIndex), value));
            }
        }
        return values;
    }

    private static Optional<String> urlDecode(String text) {
        try {
            return Optional.of(URLDecoder.decode(text, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Builds the service request, ignoring unknown parameters and empty values. */
    private static ServiceRequest toServiceRequest(
            String service, List<Parameter> parameters, Map<String, String> values) {
        StringBuilder json = new StringBuilder();
        for (Parameter parameter : parameters) {
            String value = values.getOrDefault(parameter.name(), "");
            if (!value.isEmpty() && !parameter.type().accepts(value)) {
                return new ServiceRequest(service, "", parameter.type().formatError(parameter.name(), value));
            }
            if (!value.isEmpty()) {
                json.append(json.isEmpty() ? "" : ",").append(jsonField(parameter, value));
            }
        }
        return new ServiceRequest(service, "{" + json + "}", "");
    }

    private static String jsonField(Parameter parameter, String value) {
        boolean wantsSubscriptionDetails =
                parameter.type() == ParameterType.SUBSCRIPTIONS && value.equalsIgnoreCase("detail");
        return wantsSubscriptionDetails
                ? "\"subscriptions_detail\":true"
                : quote(parameter.jsonFieldName()) + ":" + parameter.type().toJson(value);
    }

    private static String quote(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ') {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
