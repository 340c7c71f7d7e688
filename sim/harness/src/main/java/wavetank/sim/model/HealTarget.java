package wavetank.sim.model;

/** The target of a {@code heal} action. */
public sealed interface HealTarget {
    String text();

    record All() implements HealTarget {
        @Override
        public String text() {
            return "all";
        }
    }

    record Fault(String id) implements HealTarget {
        @Override
        public String text() {
            return id;
        }
    }

    record Servers(ServerSelector servers) implements HealTarget {
        @Override
        public String text() {
            return servers.text();
        }
    }
}
