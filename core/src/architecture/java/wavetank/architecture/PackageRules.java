package wavetank.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.NullMarked;

/** ArchUnit rules for dependencies between packages and for package annotations. */
public final class PackageRules {
    private static final String PROJECT_PREFIX = "wavetank.";

    private PackageRules() {}

    /** Returns a rule that no package depends on itself through other packages. Each sub-package counts separately. */
    public static ArchRule noCycles() {
        return slices().matching("wavetank.(**)").should().beFreeOfCycles();
    }

    /**
     * Returns a rule that classes depend only on their own layer and the layers allowed for it.
     *
     * @param allowed the permitted dependencies of each layer; a layer is a package with its subpackages, and the
     *     longest matching name wins
     */
    public static ArchRule layers(SortedMap<String, List<String>> allowed) {
        return classes().should(new ArchCondition<>("depend only on the layers allowed for them") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                String sourceLayer = layerOf(type.getPackageName(), allowed);
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    String targetLayer = layerOf(
                            dependency.getTargetClass().getBaseComponentType().getPackageName(), allowed);
                    if (!targetLayer.isEmpty()
                            && !targetLayer.equals(sourceLayer)
                            && !allowed.getOrDefault(sourceLayer, List.of()).contains(targetLayer)) {
                        events.add(SimpleConditionEvent.violated(
                                dependency,
                                sourceLayer + " must not use " + targetLayer + ": " + dependency.getDescription()));
                    }
                }
            }
        });
    }

    /**
     * Returns the longest layer name that matches a package. If none matches, returns the package name for a wavetank
     * package and an empty string for a third-party package.
     */
    private static String layerOf(String packageName, SortedMap<String, List<String>> allowed) {
        String longestMatch = "";
        for (String layer : allowed.keySet()) {
            boolean inside = packageName.equals(layer) || packageName.startsWith(layer + ".");
            if (inside && layer.length() > longestMatch.length()) {
                longestMatch = layer;
            }
        }
        return longestMatch.isEmpty() && packageName.startsWith(PROJECT_PREFIX) ? packageName : longestMatch;
    }

    /** Returns the packages that have classes but no {@code @NullMarked} {@code package-info}. */
    public static List<String> packagesWithoutNullMarked(JavaClasses classes) {
        List<String> names = new ArrayList<>();
        classes.stream()
                .map(JavaClass::getPackage)
                .filter(p -> !isNullMarked(p))
                .map(JavaPackage::getName)
                .distinct()
                .sorted()
                .forEach(names::add);
        return names;
    }

    private static boolean isNullMarked(JavaPackage candidate) {
        return candidate.tryGetPackageInfo().isPresent() && candidate.isAnnotatedWith(NullMarked.class);
    }
}
