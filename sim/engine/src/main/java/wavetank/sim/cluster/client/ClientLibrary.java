package wavetank.sim.cluster.client;

/**
 * The connection name and the library language and version that a client sends in {@code CONNECT}. Each may be empty.
 */
public record ClientLibrary(String name, String language, String version) {
    public static final ClientLibrary NONE = new ClientLibrary("", "", "");

    /** Returns whether any field is set. */
    boolean hasAnyField() {
        return !name.isEmpty() || !language.isEmpty() || !version.isEmpty();
    }
}
