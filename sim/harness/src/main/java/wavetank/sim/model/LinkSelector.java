package wavetank.sim.model;

/** The links that a {@code slow} action affects. */
public sealed interface LinkSelector {
    String text();

    /** All links of the selected servers. */
    record OfServers(ServerSelector servers) implements LinkSelector {
        @Override
        public String text() {
            return servers.text();
        }
    }

    record Single(ServerSelector from, ServerSelector to, boolean bidirectional) implements LinkSelector {
        @Override
        public String text() {
            return from.text() + (bidirectional ? " <-> " : " -> ") + to.text();
        }
    }
}
