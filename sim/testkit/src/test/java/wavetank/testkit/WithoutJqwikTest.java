package wavetank.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that only the generators need jqwik, which the kit does not add to its users' class path. */
final class WithoutJqwikTest {
    @Test
    void clusterSchedulesAndAssertionsWork() throws Exception {
        runWithoutTestFrameworks(ClusterUser.class);
    }

    @Test
    void generatorsNeedJqwik() {
        assertThatThrownBy(() -> runWithoutTestFrameworks(GeneratorUser.class))
                .isInstanceOf(NoClassDefFoundError.class)
                .hasMessageContaining("jqwik");
    }

    private static void runWithoutTestFrameworks(Class<? extends Runnable> user) throws ReflectiveOperationException {
        Class<?> isolated = new RestrictedClassLoader().loadClass(user.getName());
        ((Runnable) isolated.getConstructor().newInstance()).run();
    }

    public static final class ClusterUser implements Runnable {
        @Override
        public void run() {
            Cluster cluster =
                    Cluster.builder().topology(ClusterTopology.ofServers(3)).build();
            StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
            cluster.start(Workload.publish("orders.new").ratePerSecond(1));
            cluster.run(FaultSchedule.of(ClusterAction.kill(Target.leaderOf(GroupTarget.stream("ORDERS")))));
            cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
            cluster.healAndSettle();
            ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
            assertThatThrownBy(() -> cluster.runUntil(() -> false, Duration.ofSeconds(1)))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("ORDERS");
            cluster.toScenario();
        }
    }

    public static final class GeneratorUser implements Runnable {
        @Override
        public void run() {
            ClusterArbitraries.faultSchedules();
        }
    }

    /** Defines wavetank's classes again, so that they resolve their references through this loader. */
    private static final class RestrictedClassLoader extends ClassLoader {
        private static final List<String> HIDDEN_PACKAGES = List.of("net.jqwik.", "org.junit.", "org.opentest4j.");

        RestrictedClassLoader() {
            super(WithoutJqwikTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (HIDDEN_PACKAGES.stream().anyMatch(name::startsWith)) {
                throw new ClassNotFoundException(name);
            }
            if (!name.startsWith("wavetank.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
