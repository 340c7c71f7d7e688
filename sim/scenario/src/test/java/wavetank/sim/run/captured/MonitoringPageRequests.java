package wavetank.sim.run.captured;

import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts HTTP monitoring requests to the equivalent system account requests. */
public final class MonitoringPageRequests {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private MonitoringPageRequests() {}

    /** Returns the service name of a page: {@code JSZ} for {@code jsz?accounts=true}. */
    public static String service(String page) {
        return page.split("\\?", 2)[0].toUpperCase(Locale.ROOT);
    }

    /** Converts the page's query to a request body that is filtered to one server. */
    public static String options(String page, String server) {
        ObjectNode options = MAPPER.createObjectNode();
        options.put("server_name", server);
        options.put("exact_match", true);
        String[] parts = page.split("\\?", 2);
        if (parts.length == 2) {
            for (String parameter : parts[1].split("&", -1)) {
                String[] option = parameter.split("=", 2);
                put(options, name(option[0]), option[1]);
            }
        }
        return options.toString();
    }

    private static String name(String option) {
        return switch (option) {
            case "acc" -> "account";
            case "consumers" -> "consumer";
            default -> option.replace('-', '_');
        };
    }

    private static void put(ObjectNode options, String name, String value) {
        if (value.matches("\\d+")) {
            options.put(name, Integer.parseInt(value));
        } else if (value.equals("true") || value.equals("false")) {
            options.put(name, Boolean.parseBoolean(value));
        } else {
            options.put(name, value);
        }
    }
}
