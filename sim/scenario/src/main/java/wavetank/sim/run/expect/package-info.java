/** Evaluates the conditions ({@code when}) and expectations ({@code expect}) of a scenario. */
@NullMarked
package wavetank.sim.run.expect;

import org.jspecify.annotations.NullMarked;
