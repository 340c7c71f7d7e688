package wavetank.sim.cluster.client;

/** What a client says of itself when it connects: its name, the language and version of its library; each may be empty. */
public record ClientLibrary(String name, String language, String version) {
    public static final ClientLibrary NONE = new ClientLibrary("", "", "");

    /** Whether it says anything. */
    boolean isKnown() {
        return !name.isEmpty() || !language.isEmpty() || !version.isEmpty();
    }
}
