package wavetank.core.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

final class CoreArchitectureTest {
    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("wavetank.core");

    private static final SortedMap<String, List<String>> LAYERS = layers();

    private static SortedMap<String, List<String>> layers() {
        SortedMap<String, List<String>> layers = new TreeMap<>();
        allow(layers, "kernel");
        allow(layers, "raft", "kernel");
        allow(layers, "api", "kernel");
        allow(layers, "placement", "kernel", "api");
        allow(layers, "stream", "kernel", "raft", "api");
        allow(layers, "consumer", "kernel", "raft", "api", "stream");
        allow(layers, "source", "kernel", "api", "stream", "consumer");
        allow(layers, "backup", "kernel", "api", "stream", "consumer");
        allow(layers, "meta", "kernel", "raft", "api", "placement");
        allow(layers, "server", "kernel", "raft", "api", "placement", "stream", "consumer", "source", "backup", "meta");
        return layers;
    }

    private static void allow(SortedMap<String, List<String>> layers, String layer, String... dependencies) {
        layers.put(
                "wavetank.core." + layer,
                Stream.of(dependencies).map(other -> "wavetank.core." + other).toList());
    }

    static Stream<ArchRule> rules() {
        return Stream.of(
                DeterminismRules.noRandomGenerator(),
                DeterminismRules.noWallClock(),
                DeterminismRules.noThreads(),
                DeterminismRules.noSockets(),
                DeterminismRules.noInputOrOutput(),
                DeterminismRules.noConsole(),
                DeterminismRules.noHashOrder(),
                DeterminismRules.noDefaultLocale(),
                PackageRules.layers(LAYERS),
                PackageRules.noCycles());
    }

    static Stream<Arguments> violators() {
        return Stream.of(
                Arguments.of(DeterminismRules.noRandomGenerator(), CoreRuleViolators.UsesRandom.class),
                Arguments.of(DeterminismRules.noWallClock(), CoreRuleViolators.ReadsInstantNow.class),
                Arguments.of(DeterminismRules.noWallClock(), CoreRuleViolators.ReadsSystemTime.class),
                Arguments.of(DeterminismRules.noThreads(), CoreRuleViolators.StartsThread.class),
                Arguments.of(DeterminismRules.noThreads(), CoreRuleViolators.UsesSynchronized.class),
                Arguments.of(DeterminismRules.noSockets(), CoreRuleViolators.UsesNetwork.class),
                Arguments.of(DeterminismRules.noInputOrOutput(), CoreRuleViolators.ReadsFile.class),
                Arguments.of(DeterminismRules.noInputOrOutput(), CoreRuleViolators.PrintsToConsole.class),
                Arguments.of(DeterminismRules.noConsole(), CoreRuleViolators.PrintsToConsole.class),
                Arguments.of(DeterminismRules.noHashOrder(), CoreRuleViolators.IteratesHashMap.class),
                Arguments.of(DeterminismRules.noHashOrder(), CoreRuleViolators.IteratesHashMapAsMap.class),
                Arguments.of(DeterminismRules.noHashOrder(), CoreRuleViolators.IteratesImmutableSet.class),
                Arguments.of(DeterminismRules.noHashOrder(), CoreRuleViolators.IteratesFastutilMap.class),
                Arguments.of(DeterminismRules.noHashOrder(), CoreRuleViolators.UsesIdentityHash.class),
                Arguments.of(DeterminismRules.noDefaultLocale(), CoreRuleViolators.FormatsWithDefaultLocale.class),
                Arguments.of(DeterminismRules.noDefaultLocale(), CoreRuleViolators.LowercasesWithDefaultLocale.class),
                Arguments.of(PackageRules.layers(layersWithViolators()), CoreRuleViolators.UsesHigherLayer.class));
    }

    /**
     * Returns the layers plus the package of {@link CoreRuleViolators}, as a layer that may not depend on any other.
     */
    private static SortedMap<String, List<String>> layersWithViolators() {
        SortedMap<String, List<String>> layers = new TreeMap<>(LAYERS);
        layers.put("wavetank.core.architecture", List.of());
        return layers;
    }

    @ParameterizedTest
    @MethodSource("rules")
    void coreSatisfiesRule(ArchRule rule) {
        rule.check(CORE);
    }

    @ParameterizedTest
    @MethodSource("violators")
    void ruleDetectsViolation(ArchRule rule, Class<?> violator) {
        JavaClasses imported = new ClassFileImporter().importClasses(violator);
        assertThatThrownBy(() -> rule.check(imported))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(violator.getSimpleName());
    }

    @Test
    void raftPackagesAreLayered() {
        SortedMap<String, List<String>> layers = new TreeMap<>();
        allow(layers, "raft.log", "kernel");
        allow(layers, "raft.storage", "kernel", "raft.log");
        allow(layers, "raft", "kernel", "raft.log", "raft.storage");
        allow(layers, "raft.state", "kernel", "raft.log", "raft");
        allow(layers, "raft.node", "kernel", "raft.log", "raft.storage", "raft", "raft.state");
        PackageRules.layers(layers).check(CORE.that(resideInAPackage("wavetank.core.raft..")));
    }

    @Test
    void jetStreamDoesNotDependOnRaftInternals() {
        noClasses()
                .that()
                .resideOutsideOfPackage("wavetank.core.raft..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("wavetank.core.raft.node", "wavetank.core.raft.state")
                .check(CORE);
    }

    @Test
    void orderedMapsMayBeIterated() {
        JavaClasses imported = new ClassFileImporter().importClasses(CoreRuleViolators.IteratesOrderedMaps.class);
        DeterminismRules.noHashOrder().check(imported);
    }

    @Test
    void everyPackageBelongsToALayer() {
        assertThat(CORE.stream()
                        .map(type -> type.getPackageName())
                        .filter(name -> !name.equals("wavetank.core"))
                        .distinct())
                .allSatisfy(name -> assertThat(LAYERS.keySet()).anyMatch(layer -> isWithin(name, layer)));
    }

    private static boolean isWithin(String name, String layer) {
        return name.equals(layer) || name.startsWith(layer + ".");
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(PackageRules.packagesWithoutNullMarked(CORE)).isEmpty();
    }

    @Test
    void detectsMissingPackageInfo() {
        JavaClasses unmarkedClasses = new ClassFileImporter().importClasses(ArchRule.class);
        assertThat(PackageRules.packagesWithoutNullMarked(unmarkedClasses))
                .containsExactly("com.tngtech.archunit.lang");
    }
}
