package wavetank.sim.serve.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Serves a simulated cluster on free loopback ports while the tests of the annotated class run.
 *
 * <p>Tests receive it as a parameter of type {@link wavetank.sim.serve.ServedCluster}. Connect to {@code urls()} as
 * user {@code app} with password {@code app}, and inject faults with commands such as {@code execute("kill n1-c1")}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(ServedClusterExtension.class)
public @interface WavetankCluster {
    /** Number of servers in the single cluster {@code C1}. They are named {@code n1-c1}, {@code n2-c1} and so on. */
    int servers() default 3;

    /** A topology such as {@code c1:3,c2:3}. If set, it overrides {@link #servers}. */
    String topology() default "";

    /** Seed for all random decisions. */
    long seed() default 1;

    /** Speed of virtual time relative to the wall clock, such as {@code 1x}, {@code 10x} or {@code max}. */
    String speed() default "10x";
}
