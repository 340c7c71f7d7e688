package wavetank.sim.natscli.expr;

import java.util.Map;

/**
 * A Go struct value. Unlike with a map, accessing an unknown field is an error.
 *
 * @param type Go type name, used in error messages
 */
public record StructValue(String type, Map<String, Object> fields) {}
