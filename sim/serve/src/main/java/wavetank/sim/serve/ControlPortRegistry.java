package wavetank.sim.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * Where a served cluster hears orders, by the port of any of its servers, up or not: a small file for each of them, in a directory of the user's own among
 * the temporary ones.
 */
final class ControlPortRegistry {
    private static final Path DIRECTORY =
            Path.of(System.getProperty("java.io.tmpdir"), "wavetank-" + System.getProperty("user.name"));

    private ControlPortRegistry() {}

    /** From now on orders for a cluster with these ports go to that port. Where nothing can be written, nobody finds it; the cluster is served all the same. */
    static void register(List<Integer> clientPorts, int controlPort) {
        try {
            Files.createDirectories(DIRECTORY);
            for (int clientPort : clientPorts) {
                Files.writeString(file(clientPort), Integer.toString(controlPort));
            }
        } catch (IOException e) {
            // as said above
        }
    }

    static void unregister(List<Integer> clientPorts) {
        try {
            for (int clientPort : clientPorts) {
                Files.deleteIfExists(file(clientPort));
            }
        } catch (IOException e) {
            // what stays behind leads to a port where nobody listens
        }
    }

    static OptionalInt lookup(int clientPort) {
        try {
            return OptionalInt.of(
                    Integer.parseInt(Files.readString(file(clientPort)).strip()));
        } catch (IOException | NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    private static Path file(int clientPort) {
        return DIRECTORY.resolve("control-of-" + clientPort);
    }
}
