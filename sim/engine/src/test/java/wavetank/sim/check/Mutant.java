package wavetank.sim.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A deliberate bug, injected by replacing lines in the source of {@code core} classes. The modified classes are
 * compiled in memory and loaded with a second copy of the project, so production code needs no test hooks.
 */
public final class Mutant {
    private static final Path SOURCES = Path.of("core/src/main/java");
    private static final String CORE = "wavetank.core.";

    /** Modified sources by class name. */
    private final Map<String, String> sources = new LinkedHashMap<>();

    /**
     * Replaces text that must occur exactly once in the class. The name is relative to {@code wavetank.core}; a name
     * without a package refers to {@code core.raft}.
     */
    public Mutant with(String className, String original, String replacement) {
        String name = CORE + (className.contains(".") ? "" : "raft.") + className;
        String source = sources.computeIfAbsent(name, Mutant::source);
        Matcher matcher = whitespaceInsensitivePattern(original).matcher(source);
        if (matcher.results().count() != 1) {
            throw new AssertionError(className + " must contain this code exactly once:\n" + original);
        }
        sources.put(name, matcher.replaceFirst(Matcher.quoteReplacement(replacement)));
        return this;
    }

    /** Matches the code regardless of where the formatter breaks its lines. */
    private static Pattern whitespaceInsensitivePattern(String code) {
        return Pattern.compile(Pattern.compile("\\w+|\\S")
                .matcher(code)
                .results()
                .map(token -> Pattern.quote(token.group()))
                .collect(Collectors.joining("\\s*")));
    }

    private static String source(String className) {
        try {
            return Files.readString(SOURCES.resolve(className.replace('.', '/') + ".java"), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compiles the mutant and returns a class loader that contains it. */
    public ClassLoader loader() {
        return new Loader(compile());
    }

    private Map<String, byte[]> compile() {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        List<JavaFileObject> units = new ArrayList<>();
        sources.forEach((name, text) -> units.add(new Source(name, text)));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, null, UTF_8);
                InMemoryFileManager classes = new InMemoryFileManager(files)) {
            List<String> options =
                    List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
            boolean compiled = compiler.getTask(null, classes, diagnostics, options, null, units)
                    .call();
            if (!compiled) {
                throw new AssertionError("the mutant does not compile: " + diagnostics.getDiagnostics());
            }
            return classes.bytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(String name, String text) {
            super(URI.create("string:///" + name.replace('.', '/') + Kind.SOURCE.extension), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    /** A file manager that keeps the compiled classes in memory. */
    private static final class InMemoryFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {
        private final Map<String, ByteArrayOutputStream> outputs = new LinkedHashMap<>();

        InMemoryFileManager(StandardJavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                JavaFileManager.Location location,
                String name,
                JavaFileObject.Kind kind,
                @Nullable FileObject sibling) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            outputs.put(name, bytes);
            return new SimpleJavaFileObject(URI.create("mem:///" + name.replace('.', '/') + kind.extension), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return bytes;
                }
            };
        }

        Map<String, byte[]> bytes() {
            Map<String, byte[]> bytes = new LinkedHashMap<>();
            outputs.forEach((name, buffer) -> bytes.put(name, buffer.toByteArray()));
            return bytes;
        }
    }

    /**
     * A class loader that redefines all project and test classes so that they link against the mutant. Libraries are
     * shared.
     */
    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> mutatedClasses;

        Loader(Map<String, byte[]> mutatedClasses) {
            super(Mutant.class.getClassLoader());
            this.mutatedClasses = mutatedClasses;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("wavetank.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? define(name) : loaded;
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            byte[] bytes = mutatedClasses.containsKey(name) ? requireNonNull(mutatedClasses.get(name)) : read(name);
            return defineClass(name, bytes, 0, bytes.length);
        }

        private byte[] read(String name) throws ClassNotFoundException {
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                return in.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
