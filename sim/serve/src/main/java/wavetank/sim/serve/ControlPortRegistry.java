package wavetank.sim.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * Maps the client ports of a {@code wavetank serve} process to its control port, using one small file per server in a
 * per-user temporary directory.
 */
final class ControlPortRegistry {
    private static final Path DIRECTORY =
            Path.of(System.getProperty("java.io.tmpdir"), "wavetank-" + System.getProperty("user.name"));

    private ControlPortRegistry() {}

    /**
     * Registers the control port for these client ports. If the files cannot be written, the cluster still accepts
     * clients, but {@code wavetank ctl} cannot find it.
     */
    static void register(List<Integer> clientPorts, int controlPort) {
        try {
            Files.createDirectories(DIRECTORY);
            for (int clientPort : clientPorts) {
                Files.writeString(file(clientPort), Integer.toString(controlPort));
            }
        } catch (IOException e) {
            // Registration is best effort.
        }
    }

    static void unregister(List<Integer> clientPorts) {
        try {
            for (int clientPort : clientPorts) {
                Files.deleteIfExists(file(clientPort));
            }
        } catch (IOException e) {
            // A leftover file is harmless: it points to a closed port.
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
