/**
 * The expressions with which the tool's users choose rows: the part of the expr language (expr-lang.org) that tells true from false.
 * No library of the Java world reads it: JEXL and CEL have other words for {@code in}, {@code matches} and {@code nil}.
 */
@NullMarked
package wavetank.sim.natscli.expr;

import org.jspecify.annotations.NullMarked;
