/**
 * Converts YAML to typed values while keeping source locations. {@link wavetank.sim.scenario.yaml.YamlReader} produces
 * the node tree, a {@link wavetank.sim.scenario.yaml.NodeParser} parses a node, and
 * {@link wavetank.sim.scenario.yaml.MapParser} parses a map from a table of keys. The same tables generate the JSON
 * schema. Checks that need the whole file are deferred through {@link wavetank.sim.scenario.yaml.ParseContext}.
 *
 * <p>Scalars are parsed from their source text, not from their YAML type, so that {@code 2.10} stays a version number.
 */
@NullMarked
package wavetank.sim.scenario.yaml;

import org.jspecify.annotations.NullMarked;
