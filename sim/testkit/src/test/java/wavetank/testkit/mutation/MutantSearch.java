package wavetank.testkit.mutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.FalsifiedSample;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import wavetank.testkit.FaultSchedule;

/**
 * Lets jqwik search for a schedule that exposes a mutant. The property must run in the class loader that contains the
 * mutants, so {@link MutantsTest} calls this class by reflection, and this class starts a nested JUnit launcher.
 */
public final class MutantSearch {
    // The launcher instantiates the property and its hook, so these fields carry their input and output.
    private static MutantSetup setup;
    private static String jqwikSeed;
    private static ShrinkingMode shrinking;
    private static PropertyExecutionResult result;

    private MutantSearch() {}

    /** Requires that jqwik finds a sample that the mutant fails and the unmodified code passes, and returns its size. */
    public static int find(String mutantName, String seed, ShrinkingMode mode) {
        RaftMutant mutant = RaftMutant.valueOf(mutantName);
        setup = MutantSetup.of(mutant);
        jqwikSeed = seed;
        shrinking = mode;
        long startNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        PropertyExecutionResult search = mutant.whileActive(MutantSearch::runProperty);
        long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - startNanos;

        assertThat(search.falsifiedParameters())
                .as("a sample that breaks %s in %d tries", setup.invariant(), search.countTries())
                .isPresent();
        List<Object> sample = search.falsifiedParameters().orElseThrow();
        long clusterSeed = (long) sample.get(0);
        FaultSchedule schedule = (FaultSchedule) sample.get(1);
        FalsifiedSample original = search.originalSample().orElseThrow();
        System.out.printf(
                Locale.ROOT,
                "%s, jqwik seed %s: %s after %d tries, %d actions shrunk to %d, %.1f CPU s%n%s%n",
                mutant,
                seed,
                setup.invariant(),
                search.countTries(),
                ((FaultSchedule) original.parameters().get(1)).size(),
                schedule.size(),
                cpuNanos / 1e9,
                schedule);
        assertThat(mutant.whileActive(() -> setup.detect(clusterSeed, schedule)))
                .isPresent();
        assertThatCode(() -> setup.run(clusterSeed, schedule))
                .as("the unmodified code with seed %d and %s", clusterSeed, schedule)
                .doesNotThrowAnyException();
        return schedule.size();
    }

    private static PropertyExecutionResult runProperty() {
        result = null;
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(SearchProperty.class))
                        .configurationParameter("jqwik.database", "")
                        .configurationParameter("jqwik.reporting.onlyfailures", "true")
                        .build());
        assertThat(result).as("the result of the property").isNotNull();
        return result;
    }

    static final class SearchProperty {
        @Property(tries = 5_000, afterFailure = AfterFailureMode.RANDOM_SEED)
        @AddLifecycleHook(SearchHook.class)
        void invariantHolds(@ForAll long seed, @ForAll("schedules") FaultSchedule schedule) {
            setup.detect(seed, schedule).ifPresent(violation -> {
                throw violation;
            });
        }

        @Provide
        Arbitrary<FaultSchedule> schedules() {
            return setup.schedules();
        }
    }

    /** Applies the seed and the shrinking mode, and keeps the result instead of reporting the expected failure. */
    static final class SearchHook implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
                throws Throwable {
            context.attributes().setSeed(jqwikSeed);
            context.attributes().setShrinking(shrinking);
            result = property.execute();
            return result.mapToSuccessful();
        }
    }
}
