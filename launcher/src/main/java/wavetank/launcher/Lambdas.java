package wavetank.launcher;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Turns lambdas and method references into plain classes, so that the Java machine need not link them, hundreds of them, at each start. */
public final class Lambdas {
    private static final String CLASS = ".class";

    /** By internal name. */
    private final SortedMap<String, ClassNode> classes = new TreeMap<>();

    private Lambdas() {}

    /** Rewrites these jars in place; they must be compiled for Java 11 or later. */
    public static void main(String... jars) throws IOException {
        for (String name : jars) {
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(name))) {
                Lambdas lambdas = new Lambdas();
                lambdas.read(jar.getPath("/"));
                List.copyOf(lambdas.classes.values()).forEach(lambdas::replaceIn);
                lambdas.write(jar.getPath("/"));
            }
        }
    }

    private void read(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(CLASS)).toList()) {
                ClassNode type = new ClassNode();
                new ClassReader(Files.readAllBytes(file)).accept(type, 0);
                classes.put(type.name, type);
            }
        }
    }

    private void replaceIn(ClassNode owner) {
        int count = 0;
        for (MethodNode method : owner.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (instruction instanceof InvokeDynamicInsnNode site && LambdaClass.isPlainLambda(site)) {
                    LambdaClass lambda = new LambdaClass(owner.name + "$$Lambda" + count++, site);
                    addNestmate(owner, lambda.write(owner.version));
                    method.instructions.set(site, lambda.instance());
                }
            }
        }
    }

    /** As one, it may call what is private there. */
    private void addNestmate(ClassNode owner, ClassNode mate) {
        ClassNode host = owner.nestHostClass == null ? owner : requireNonNull(classes.get(owner.nestHostClass));
        host.visitNestMember(mate.name);
        mate.visitNestHost(host.name);
        classes.put(mate.name, mate);
    }

    private void write(Path root) throws IOException {
        for (ClassNode type : classes.values()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            type.accept(writer);
            Files.write(root.resolve(type.name + CLASS), writer.toByteArray());
        }
    }
}
