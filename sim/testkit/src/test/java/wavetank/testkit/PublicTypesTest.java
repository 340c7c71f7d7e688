package wavetank.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the size of the kit's API, and that the guide introduces all of it. */
final class PublicTypesTest {
    private static final int MAX_PUBLIC_TYPES = 40;

    private static final JavaClasses KIT = new ClassFileImporter()
            .importUrl(Cluster.class.getProtectionDomain().getCodeSource().getLocation());

    private static final List<JavaClass> PUBLIC_TYPES = KIT.stream()
            .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
            .toList();

    @Test
    void kitHasFewPublicTypesIncludingNestedOnes() {
        assertThat(PUBLIC_TYPES)
                .extracting(JavaClass::getName)
                .contains(Cluster.class.getName(), FaultSchedule.Step.class.getName())
                .hasSizeLessThanOrEqualTo(MAX_PUBLIC_TYPES);
    }

    @Test
    void publicTypesShareOnePackage() {
        assertThat(PUBLIC_TYPES).extracting(JavaClass::getPackageName).containsOnly("wavetank.testkit");
    }

    @Test
    void guideNamesEveryTopLevelType() throws IOException {
        String guide = Files.readString(Path.of("docs/how-to/test-properties.md"));
        assertThat(PUBLIC_TYPES)
                .filteredOn(JavaClass::isTopLevelClass)
                .extracting(JavaClass::getSimpleName)
                .filteredOn(name -> !guide.contains("`" + name + "`"))
                .isEmpty();
    }
}
