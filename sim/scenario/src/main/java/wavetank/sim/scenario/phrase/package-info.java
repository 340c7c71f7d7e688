/**
 * Parsers for the string-valued syntax of scenarios: selectors, conditions, expectations, commands, latencies and
 * rates. Each {@code parse} method returns a model value or throws a {@link wavetank.sim.model.text.SyntaxException}
 * with the offset of the error. The package does not depend on YAML.
 */
@NullMarked
package wavetank.sim.scenario.phrase;

import org.jspecify.annotations.NullMarked;
