/**
 * The subset of the expr language (expr-lang.org) that the CLI's boolean filter flags need. No Java library parses it:
 * JEXL and CEL differ in {@code in}, {@code matches} and {@code nil}. The subset is not meant to be extended.
 */
@NullMarked
package wavetank.sim.natscli.expr;

import org.jspecify.annotations.NullMarked;
