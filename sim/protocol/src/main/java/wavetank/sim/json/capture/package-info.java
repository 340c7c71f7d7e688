/**
 * Readers for monitoring responses and audit archives that were saved from a real cluster. The importer builds
 * scenarios from them.
 */
@NullMarked
package wavetank.sim.json.capture;

import org.jspecify.annotations.NullMarked;
