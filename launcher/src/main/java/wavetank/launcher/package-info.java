/**
 * A step of the launcher's build (ADR 7): {@link wavetank.launcher.Lambdas} finds the lambdas of a jar, {@link wavetank.launcher.LambdaClass} makes a class
 * of each.
 */
@NullMarked
package wavetank.launcher;

import org.jspecify.annotations.NullMarked;
