package wavetank.testkit.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Tests that the kit's generators find the bugs that {@link RaftMutant} plants, that the invariants detect them, and
 * that jqwik shrinks each failure to a short schedule.
 */
class MutantsTest {
    private static final int MAX_SHRUNK_ACTIONS = 8;

    /** {@code -Dmutants.seeds=3,4} repeats the campaign with other jqwik seeds. */
    private static final String JQWIK_SEEDS = System.getProperty("mutants.seeds", "1,2");

    private static ClassLoader mutatedClasses;

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void invariantDetectsMutant(RaftMutant mutant) throws ClassNotFoundException {
        invoke(MutantSearch.class, "find", mutant.name(), "1", ShrinkingMode.OFF);
    }

    @Tag("campaign")
    @ParameterizedTest
    @EnumSource
    void failureShrinksToFewActions(RaftMutant mutant) throws ClassNotFoundException {
        for (String seed : JQWIK_SEEDS.split(",")) {
            int actions = (int) invoke(MutantSearch.class, "find", mutant.name(), seed, ShrinkingMode.FULL);
            assertThat(actions).as("actions with jqwik seed %s", seed).isLessThanOrEqualTo(MAX_SHRUNK_ACTIONS);
        }
    }

    @Tag("slow")
    @Test
    void forgottenVoteBreaksElectionSafety() throws ClassNotFoundException {
        invoke(DirectedExecutions.class, "forgottenVoteBreaksElectionSafety");
    }

    @Tag("slow")
    @Test
    void staleTermCommitBreaksLeaderCompleteness() throws ClassNotFoundException {
        invoke(DirectedExecutions.class, "staleTermCommitBreaksLeaderCompleteness");
    }

    /** Calls a static method on the copy of a class that is linked against the mutants. */
    private static Object invoke(Class<?> type, String method, Object... arguments) throws ClassNotFoundException {
        if (mutatedClasses == null) {
            mutatedClasses = RaftMutant.compileAll();
        }
        Class<?>[] types = Arrays.stream(arguments).map(Object::getClass).toArray(Class<?>[]::new);
        Class<?> copy = mutatedClasses.loadClass(type.getName());
        return ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(copy, method, types).orElseThrow(), null, arguments);
    }
}
