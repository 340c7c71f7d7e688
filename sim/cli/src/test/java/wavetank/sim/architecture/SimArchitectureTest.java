package wavetank.sim.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.architecture.DeterminismRules;
import wavetank.architecture.PackageRules;
import wavetank.sim.architecture.cycle.ParentPackageUser;
import wavetank.testkit.FaultScheduleArbitrary;

final class SimArchitectureTest {
    private static final String CLI = "wavetank.sim.cli";
    private static final String SERVE = "wavetank.sim.serve";
    private static final String TESTKIT = "wavetank.testkit";

    private static final JavaClasses SIM = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("wavetank.sim", TESTKIT);

    /** All packages except those that do I/O with the outside world. */
    private static final JavaClasses DETERMINISTIC =
            SIM.that(DescribedPredicate.not(DeterminismRules.inPackage(CLI).or(DeterminismRules.inPackage(SERVE))));

    private static final SortedMap<String, List<String>> LAYERS = layers();

    private static SortedMap<String, List<String>> layers() {
        List<String> core = List.of(
                "core.kernel",
                "core.raft",
                "core.api",
                "core.placement",
                "core.stream",
                "core.consumer",
                "core.backup",
                "core.meta",
                "core.server");
        SortedMap<String, List<String>> layers = new TreeMap<>();
        core.forEach(layer -> allow(layers, layer, List.of()));
        allow(layers, "sim.loop", List.of("core.kernel"));
        allow(layers, "sim.net", List.of("core.kernel", "sim.loop"));
        allow(layers, "sim.gocompat", List.of("core.api", "core.kernel"));
        allow(layers, "sim.json", List.of("core.api", "core.kernel", "sim.gocompat"));
        allow(layers, "sim.natscli", List.of("core.api", "core.kernel", "sim.json", "sim.gocompat", "sim.backup"));
        allow(layers, "sim.model", List.of("core.api", "core.kernel", "sim.check"));
        allow(layers, "sim.scenario", List.of("core.api", "core.kernel", "sim.check", "sim.model"));
        allow(
                layers,
                "sim.harness",
                concat(
                        core,
                        "sim.loop",
                        "sim.net",
                        "sim.json",
                        "sim.gocompat",
                        "sim.cluster",
                        "sim.check",
                        "sim.trace",
                        "sim.model"));
        allow(
                layers,
                "sim.importer",
                List.of("core.api", "core.kernel", "sim.json", "sim.gocompat", "sim.model", "sim.scenario"));
        allow(layers, "sim.wire", List.of("core.api", "sim.json", "sim.gocompat"));
        allow(layers, "sim.backup", concat(core, "sim.json", "sim.gocompat", "sim.wire"));
        allow(
                layers,
                "sim.cluster",
                concat(core, "sim.loop", "sim.net", "sim.json", "sim.gocompat", "sim.wire", "sim.backup"));
        allow(layers, "sim.check", concat(core, "sim.json", "sim.gocompat", "sim.cluster"));
        allow(layers, "sim.trace", concat(core, "sim.cluster"));
        allow(layers, "sim.conformance", concat(core, "sim.loop", "sim.json", "sim.gocompat", "sim.cluster"));
        allow(
                layers,
                "sim.explain",
                concat(core, "sim.loop", "sim.natscli", "sim.model", "sim.scenario", "sim.cluster"));
        List<String> runDependencies = concat(
                core,
                "sim.loop",
                "sim.net",
                "sim.json",
                "sim.gocompat",
                "sim.natscli",
                "sim.model",
                "sim.harness",
                "sim.scenario",
                "sim.cluster",
                "sim.check",
                "sim.explain",
                "sim.trace",
                "sim.wire");
        List<String> testkitDependencies = concat(
                core,
                "sim.loop",
                "sim.net",
                "sim.json",
                "sim.gocompat",
                "sim.cluster",
                "sim.check",
                "sim.model",
                "sim.harness");
        allow(layers, "testkit", testkitDependencies);
        allow(layers, "testkit.scenario", concat(runDependencies, "sim.run", "sim.importer", "testkit"));
        allow(layers, "sim.run", runDependencies);
        allow(layers, "sim.shell", concat(runDependencies, "sim.run"));
        allow(layers, "sim.serve", concat(runDependencies, "sim.run"));
        allow(layers, "sim.shrink", concat(runDependencies, "sim.run"));
        allow(layers, "sim.export", concat(runDependencies, "sim.run"));
        allow(
                layers,
                "sim.cli",
                concat(
                        runDependencies,
                        "sim.run",
                        "sim.shell",
                        "sim.serve",
                        "sim.conformance",
                        "sim.shrink",
                        "sim.export",
                        "sim.importer"));
        return layers;
    }

    private static List<String> concat(List<String> base, String... more) {
        return Stream.concat(base.stream(), Stream.of(more)).toList();
    }

    private static void allow(SortedMap<String, List<String>> layers, String layer, List<String> allowedDependencies) {
        layers.put(
                "wavetank." + layer,
                allowedDependencies.stream().map(other -> "wavetank." + other).toList());
    }

    static Stream<ArchRule> rulesForAll() {
        return Stream.of(
                DeterminismRules.noHashOrder(),
                DeterminismRules.noDefaultLocale(),
                PackageRules.layers(LAYERS),
                PackageRules.noCycles());
    }

    static Stream<ArchRule> rulesForDeterministicCode() {
        return Stream.of(
                DeterminismRules.noWallClock(),
                DeterminismRules.noThreads(),
                DeterminismRules.noSockets(),
                DeterminismRules.noConsole());
    }

    @ParameterizedTest
    @MethodSource("rulesForAll")
    void allPackagesFollowRule(ArchRule rule) {
        rule.check(SIM);
    }

    @ParameterizedTest
    @MethodSource("rulesForDeterministicCode")
    void deterministicPackagesFollowRule(ArchRule rule) {
        rule.check(DETERMINISTIC);
    }

    /** The schedule generator may draw from the seeded generator that jqwik passes to it, but must not create one. */
    @Test
    void noPackageHasItsOwnRandomGenerator() {
        DescribedPredicate<JavaClass> generator = JavaClass.Predicates.equivalentTo(FaultScheduleArbitrary.class);
        DeterminismRules.noRandomGenerator().check(SIM.that(DescribedPredicate.not(generator)));
        assertThat(DeterminismRules.noRandomGenerator()
                        .evaluate(SIM.that(generator))
                        .getFailureReport()
                        .getDetails())
                .allMatch(access -> access.contains("calls method <java.util.Random.next"));
    }

    @Test
    void rulesCoverTheTestKit() {
        assertThat(DETERMINISTIC).extracting(JavaClass::getPackageName).contains(TESTKIT, TESTKIT + ".scenario");
    }

    static Stream<Arguments> layerViolations() {
        return Stream.of(
                Arguments.of("wavetank.sim.natscli", LayerViolations.EngineUser.class),
                Arguments.of("wavetank.sim.run", LayerViolations.CliUser.class),
                Arguments.of("wavetank.sim.scenario", LayerViolations.EngineUser.class),
                Arguments.of(TESTKIT, LayerViolations.CliUser.class),
                Arguments.of("wavetank.sim.loop", LayerViolations.CliUser.class));
    }

    /** Applies the layer rule to the violating class as if that class were in the given package. */
    @ParameterizedTest
    @MethodSource("layerViolations")
    void detectsLayerViolation(String layer, Class<?> violatingClass) {
        SortedMap<String, List<String>> layers = new TreeMap<>(LAYERS);
        layers.put("wavetank.sim.architecture", layers.getOrDefault(layer, List.of()));
        JavaClasses violatingClasses = new ClassFileImporter().importClasses(violatingClass);
        assertThatThrownBy(() -> PackageRules.layers(layers).check(violatingClasses))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(violatingClass.getSimpleName());
    }

    @Test
    void detectsCycleBetweenPackageAndSubPackage() {
        JavaClasses cycle =
                new ClassFileImporter().importClasses(LayerViolations.SubPackageUser.class, ParentPackageUser.class);
        assertThatThrownBy(() -> PackageRules.noCycles().check(cycle))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Cycle detected");
    }

    @Test
    void everyPackageHasALayer() {
        assertThat(SIM.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> !name.equals("wavetank.sim"))
                        .distinct())
                .allSatisfy(name -> assertThat(LAYERS.keySet()).anyMatch(layer -> isWithin(name, layer)));
    }

    private static boolean isWithin(String name, String layer) {
        return name.equals(layer) || name.startsWith(layer + ".");
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(PackageRules.packagesWithoutNullMarked(SIM)).isEmpty();
    }
}
