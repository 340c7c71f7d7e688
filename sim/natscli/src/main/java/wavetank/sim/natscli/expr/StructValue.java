package wavetank.sim.natscli.expr;

import java.util.Map;

/** A value of a Go structure: unlike a map it refuses members that it does not have. {@code type}: its name in errors. */
public record StructValue(String type, Map<String, Object> fields) {}
