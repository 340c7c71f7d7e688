package wavetank.sim.scenario;

/** Which links are slow. */
public sealed interface LinkSelector {
    String text();

    /** All links of these servers. */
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
