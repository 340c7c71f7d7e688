package wavetank.core.architecture;

import it.unimi.dsi.fastutil.longs.Long2LongOpenHashMap;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import wavetank.core.raft.Role;

/** Classes that each violate an architecture rule, and one that violates none. They are analyzed but never run. */
@SuppressWarnings("all")
final class CoreRuleViolators {
    private CoreRuleViolators() {}

    static final class UsesRandom {
        int draw() {
            return new Random(1).nextInt();
        }
    }

    static final class ReadsInstantNow {
        Instant read() {
            return Instant.now();
        }
    }

    static final class ReadsSystemTime {
        long read() {
            return System.nanoTime() + new Date().getTime();
        }
    }

    static final class StartsThread {
        void spawn() {
            new Thread(() -> {}).start();
        }
    }

    static final class UsesSynchronized {
        private int count;

        synchronized int next() {
            return ++count;
        }
    }

    static final class UsesNetwork {
        InetAddress resolve(String name) throws UnknownHostException {
            return InetAddress.getByName(name);
        }
    }

    static final class ReadsFile {
        String read(Path file) throws IOException {
            return Files.readString(file);
        }
    }

    static final class PrintsToConsole {
        void print(String text) {
            System.out.println(text);
        }
    }

    static final class IteratesHashMap {
        private final HashMap<String, Integer> table = new HashMap<>();

        int sum() {
            int sum = 0;
            for (int value : table.values()) {
                sum += value;
            }
            return sum;
        }
    }

    /** Declares its hash table as a plain {@code Map}. */
    static final class IteratesHashMapAsMap {
        private final Map<String, Integer> table = new HashMap<>();

        String names() {
            StringBuilder names = new StringBuilder();
            table.forEach((name, value) -> names.append(name));
            return names.toString();
        }
    }

    static final class IteratesImmutableSet {
        private final Set<String> names = Set.of("a", "b");

        String first() {
            return names.iterator().next();
        }
    }

    static final class IteratesFastutilMap {
        private final Long2LongOpenHashMap table = new Long2LongOpenHashMap();

        long first() {
            return table.keySet().iterator().nextLong();
        }
    }

    static final class UsesIdentityHash {
        int hash(Object object) {
            return System.identityHashCode(object);
        }
    }

    static final class FormatsWithDefaultLocale {
        String text(double value) {
            return String.format("%.2f", value);
        }
    }

    static final class LowercasesWithDefaultLocale {
        String lowercase(String text) {
            return text.toLowerCase();
        }
    }

    static final class UsesHigherLayer {
        boolean isLeader(Role role) {
            return role == Role.LEADER;
        }
    }

    /** Violates no rule. */
    static final class IteratesOrderedMaps {
        private final Map<String, Integer> linked = new LinkedHashMap<>();
        private final Map<String, Integer> sorted = new TreeMap<>();

        int sum() {
            int sum = 0;
            for (Map.Entry<String, Integer> entry : linked.entrySet()) {
                sum += entry.getValue() + sorted.getOrDefault(entry.getKey(), 0);
            }
            return sum;
        }
    }
}
