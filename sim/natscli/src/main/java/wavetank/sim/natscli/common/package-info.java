/**
 * Support shared by several command groups: asset selection and filtering, flag parsing, configuration files and diffs,
 * confirmations and leader balancing.
 */
@NullMarked
package wavetank.sim.natscli.common;

import org.jspecify.annotations.NullMarked;
