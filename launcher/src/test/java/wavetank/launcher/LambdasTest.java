package wavetank.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.core.raft.RaftNode;
import wavetank.sim.cli.Main;

/** Lambdas that have become classes do what they did. */
class LambdasTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    static Path directory;

    private static List<String> product = List.of();

    @BeforeAll
    static void rewriteTheProduct() throws Exception {
        product = List.of(rewritten(Main.class), rewritten(RaftNode.class));
    }

    @Test
    void eachKindOfLambdaGivesWhatItGave() throws Exception {
        try (URLClassLoader loader = loader(List.of(rewritten(Samples.class)))) {
            Class<?> samples = loader.loadClass(Samples.class.getName());
            assertThat(samples.getNestMembers()).anyMatch(Class::isSynthetic);
            assertThat(((Supplier<?>) samples.getConstructor().newInstance()).get())
                    .isEqualTo(new Samples().get());
        }
    }

    /** The launcher's Java machine does not verify them. */
    @Test
    void allClassesOfTheProductAreValidAndHaveNoLambdaLeft() throws Exception {
        try (URLClassLoader loader = loader(product)) {
            for (String name : product) {
                try (ZipFile jar = new ZipFile(name)) {
                    verify(jar, loader);
                }
            }
        }
    }

    private static void verify(ZipFile jar, ClassLoader loader) throws Exception {
        List<? extends ZipEntry> classes =
                jar.stream().filter(entry -> entry.getName().endsWith(".class")).toList();
        assertThat(classes).isNotEmpty();
        for (ZipEntry entry : classes) {
            Class.forName(entry.getName().replace(".class", "").replace('/', '.'), true, loader);
            String constants = new String(jar.getInputStream(entry).readAllBytes(), ISO_8859_1);
            assertThat(constants.contains("metafactory")).as(entry.getName()).isFalse();
        }
    }

    @Test
    void theDocumentedPageIsPrintedAsBefore() throws Exception {
        assertThat(page(product)).contains("PASS").isEqualTo(page(List.of()));
    }

    private static String page(List<String> jars) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path = String.join(File.pathSeparator, beforeAllOthers(jars));
        Process run = new ProcessBuilder(
                        java, "-cp", path, Main.class.getName(), "run", "../scenarios/administration.yaml")
                .redirectErrorStream(true)
                .start();
        return new String(run.getInputStream().readAllBytes(), UTF_8);
    }

    /** A jar of the module of that class, without lambdas. */
    private static String rewritten(Class<?> member) throws Exception {
        Path module = Path.of(
                member.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path jar = directory.resolve(member.getSimpleName() + ".jar");
        if (Files.isDirectory(module)) {
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "cf", jar.toString(), "-C", module.toString(), ".");
        } else {
            Files.copy(module, jar);
        }
        Lambdas.main(jar.toString());
        return jar.toString();
    }

    private static List<String> beforeAllOthers(List<String> jars) {
        List<String> all = new ArrayList<>(jars);
        all.addAll(List.of(CLASS_PATH.split(File.pathSeparator)));
        return all;
    }

    private static URLClassLoader loader(List<String> jars) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : beforeAllOthers(jars)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
