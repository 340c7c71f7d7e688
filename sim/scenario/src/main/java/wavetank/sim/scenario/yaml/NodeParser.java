package wavetank.sim.scenario.yaml;

/** A parser for one type of YAML value, together with the value's schema. */
public interface NodeParser<T> {
    /**
     * Parses a node.
     *
     * @throws wavetank.sim.model.ScenarioException if the node is invalid
     */
    T parse(YamlNode value);

    /** Returns the schema of the accepted values, for editor completion and validation. */
    NodeSchema schema();
}
