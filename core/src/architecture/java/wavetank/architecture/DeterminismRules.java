package wavetank.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** ArchUnit rules that forbid sources of nondeterminism, so that a seed produces the same output on every machine. */
public final class DeterminismRules {
    private static final List<String> RANDOM_GENERATORS = List.of(
            "java.util.Random", "java.util.SplittableRandom", "java.util.random.", "java.security.SecureRandom");

    private static final List<String> THREAD_TYPES = List.of(
            "java.lang.Thread",
            "java.lang.ThreadGroup",
            "java.lang.ThreadLocal",
            "java.lang.Runtime",
            "java.lang.Process",
            "java.util.Timer",
            "java.util.concurrent.");

    private static final List<String> CLOCK_TYPES = List.of("java.time.Clock");

    private static final List<String> SOCKET_PACKAGES = List.of("java.net.", "java.nio.channels.", "javax.net.");

    private static final List<String> IO_PACKAGES = List.of("java.io.", "java.nio.file.");

    /** Collections whose iteration order differs between JVM runs. */
    private static final List<String> HASH_ORDERED_TYPES =
            List.of("java.util.IdentityHashMap", "java.util.WeakHashMap");

    private static final Set<String> ITERATION_METHODS = new TreeSet<>(List.of(
            "keySet",
            "values",
            "entrySet",
            "iterator",
            "forEach",
            "stream",
            "spliterator",
            "toArray",
            "replaceAll",
            "removeIf"));

    private DeterminismRules() {}

    /** Forbids the JDK's random number generators. */
    public static ArchRule noRandomGenerator() {
        return classes().should(ForbiddenAccess.of("use a random generator", DeterminismRules::usesRandomGenerator));
    }

    /** Forbids reading the system clock. */
    public static ArchRule noWallClock() {
        return classes().should(ForbiddenAccess.of("read the wall clock", DeterminismRules::readsClock));
    }

    /** Forbids threads and concurrency utilities. */
    public static ArchRule noThreads() {
        return classes()
                .should(ForbiddenAccess.of(
                        "use threads", DeterminismRules::usesThreads, DeterminismRules::hasSynchronizedMethod));
    }

    public static ArchRule noSockets() {
        return classes()
                .should(ForbiddenAccess.of("use sockets", access -> isOneOf(access.getTargetOwner(), SOCKET_PACKAGES)));
    }

    /** Forbids file and stream I/O. */
    public static ArchRule noInputOrOutput() {
        return classes()
                .should(ForbiddenAccess.of(
                        "do input or output", access -> isOneOf(access.getTargetOwner(), IO_PACKAGES)));
    }

    /** Forbids the standard streams, the console, environment variables and {@code System.exit}. */
    public static ArchRule noConsole() {
        return classes()
                .should(ForbiddenAccess.of(
                        "use System.in, out or err, or the environment",
                        access -> owner(access).equals("java.lang.System")
                                && Set.of("out", "err", "in", "getenv", "console", "exit")
                                        .contains(access.getName())));
    }

    /** Forbids iterating in hash order and using identity hash codes. */
    public static ArchRule noHashOrder() {
        return classes().should(ForbiddenAccess.of("depend on hash order", DeterminismRules::dependsOnHashOrder));
    }

    /** Forbids depending on the default locale, time zone or character set. */
    public static ArchRule noDefaultLocale() {
        return classes()
                .should(ForbiddenAccess.of(
                        "depend on locale, time zone or character set", DeterminismRules::usesPlatformDefault));
    }

    // ---- predicates

    private static boolean usesRandomGenerator(JavaAccess<?> access) {
        return isOneOf(access.getTargetOwner(), RANDOM_GENERATORS)
                || owner(access).equals("java.util.concurrent.ThreadLocalRandom")
                || isCall(access, "java.lang.Math", "random")
                || isCall(access, "java.lang.StrictMath", "random")
                || isCall(access, "java.util.UUID", "randomUUID")
                || isCall(access, "java.util.Collections", "shuffle");
    }

    private static boolean readsClock(JavaAccess<?> access) {
        boolean callsNow =
                owner(access).startsWith("java.time.") && access.getName().equals("now");
        boolean createsCurrentDate =
                isCall(access, "java.util.Date", "<init>") && parameters(access).isEmpty();
        return callsNow
                || createsCurrentDate
                || isOneOf(access.getTargetOwner(), CLOCK_TYPES)
                || isCall(access, "java.lang.System", "nanoTime")
                || isCall(access, "java.lang.System", "currentTimeMillis")
                || isCall(access, "java.util.Calendar", "getInstance");
    }

    private static boolean usesThreads(JavaAccess<?> access) {
        return isOneOf(access.getTargetOwner(), THREAD_TYPES)
                || access.getName().equals("parallelStream")
                || (owner(access).startsWith("java.util.stream.")
                        && access.getName().equals("parallel"))
                || isCall(access, "java.lang.Object", "wait")
                || isCall(access, "java.lang.Object", "notify")
                || isCall(access, "java.lang.Object", "notifyAll");
    }

    private static boolean hasSynchronizedMethod(JavaClass type) {
        return type.getMethods().stream()
                .anyMatch(method -> method.getModifiers().contains(JavaModifier.SYNCHRONIZED));
    }

    private static boolean dependsOnHashOrder(JavaAccess<?> access) {
        return isOneOf(access.getTargetOwner(), HASH_ORDERED_TYPES)
                || isCall(access, "java.lang.System", "identityHashCode")
                || isHashCollector(access)
                || (isIteration(access.getName()) && targetsHashTable(access));
    }

    private static boolean isIteration(String name) {
        return ITERATION_METHODS.contains(name)
                || name.endsWith("EntrySet")
                || name.endsWith("Iterator")
                || name.endsWith("ForEach")
                || (name.startsWith("to") && name.endsWith("Array"));
    }

    /**
     * Returns whether the access targets a hash table. The runtime type behind a {@code Map} or {@code Set} is unknown,
     * so an access through one of these interfaces counts if the calling class creates any hash table that implements
     * it.
     */
    private static boolean targetsHashTable(JavaAccess<?> access) {
        String owner = owner(access);
        boolean isInterface = owner.equals("java.util.Map") || owner.equals("java.util.Set");
        return isUnorderedHash(owner) || (isInterface && createsHashTables(access.getOriginOwner(), owner));
    }

    private static boolean isUnorderedHash(String type) {
        return type.equals("java.util.HashMap")
                || type.equals("java.util.HashSet")
                || (type.startsWith("it.unimi.dsi.fastutil.")
                        && type.contains("OpenHash")
                        && !type.contains("LinkedOpen"));
    }

    private static boolean createsHashTables(JavaClass type, String interfaceName) {
        boolean created = type.getConstructorCallsFromSelf().stream()
                .map(JavaAccess::getTargetOwner)
                .anyMatch(table -> isUnorderedHash(table.getName()) && table.isAssignableTo(interfaceName));
        return created
                || type.getMethodCallsFromSelf().stream()
                        .anyMatch(call -> createsImmutableSetOrMap(call, interfaceName));
    }

    /**
     * Returns whether the call creates an immutable {@code Set} or {@code Map} that may have several elements. The
     * iteration order of such collections differs between JVM runs.
     */
    private static boolean createsImmutableSetOrMap(JavaAccess<?> call, String interfaceName) {
        if (!owner(call).equals(interfaceName) || parameters(call).isEmpty()) {
            return false;
        }
        boolean hasSeveralElements = interfaceName.equals("java.util.Set")
                ? !hasSingleElement(call)
                : parameters(call).size() > 2;
        return call.getName().equals("ofEntries")
                || call.getName().equals("copyOf")
                || (call.getName().equals("of") && hasSeveralElements);
    }

    private static boolean hasSingleElement(JavaAccess<?> call) {
        return parameters(call).size() == 1 && parameters(call).get(0).getName().equals("java.lang.Object");
    }

    private static boolean isHashCollector(JavaAccess<?> access) {
        if (!owner(access).equals("java.util.stream.Collectors")) {
            return false;
        }
        int parameters = parameters(access).size();
        return access.getName().equals("toSet")
                || access.getName().equals("toUnmodifiableSet")
                || access.getName().equals("toUnmodifiableMap")
                || (access.getName().equals("toMap") && parameters < 4)
                || (access.getName().equals("groupingBy") && parameters < 3);
    }

    private static boolean usesPlatformDefault(JavaAccess<?> access) {
        String name = access.getName();
        List<? extends JavaType> parameters = parameters(access);
        boolean hasLocale = !parameters.isEmpty() && parameters.get(0).getName().equals("java.util.Locale");
        boolean onString = owner(access).equals("java.lang.String");
        return (onString && name.equals("format") && !hasLocale)
                || (onString && name.equals("formatted"))
                || (onString && Set.of("toLowerCase", "toUpperCase", "getBytes").contains(name) && parameters.isEmpty())
                || isCall(access, "java.util.Locale", "getDefault")
                || isCall(access, "java.util.TimeZone", "getDefault")
                || isCall(access, "java.time.ZoneId", "systemDefault")
                || isCall(access, "java.nio.charset.Charset", "defaultCharset")
                || (isCall(access, "java.time.format.DateTimeFormatter", "ofPattern") && parameters.size() < 2);
    }

    // ---- helpers

    private static boolean isOneOf(JavaClass type, List<String> names) {
        for (String name : names) {
            boolean isPackage = name.endsWith(".");
            if (isPackage ? type.getName().startsWith(name) : type.getName().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCall(JavaAccess<?> access, String owner, String name) {
        return owner(access).equals(owner) && access.getName().equals(name);
    }

    private static String owner(JavaAccess<?> access) {
        return access.getTargetOwner().getName();
    }

    private static List<? extends JavaType> parameters(JavaAccess<?> access) {
        return access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget target
                ? target.getRawParameterTypes()
                : List.of();
    }

    /** Matches the classes in a package and its subpackages. */
    public static DescribedPredicate<JavaClass> inPackage(String packageName) {
        return DescribedPredicate.describe(
                "in " + packageName,
                type -> type.getPackageName().equals(packageName)
                        || type.getPackageName().startsWith(packageName + "."));
    }
}
