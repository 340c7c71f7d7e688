package wavetank.sim.model;

/** A reference to a Raft group: the meta group, a stream or a consumer. */
public sealed interface GroupRef {
    /** Returns the reference in scenario syntax. */
    String text();

    record Meta() implements GroupRef {
        @Override
        public String text() {
            return "meta";
        }
    }

    record Stream(String name) implements GroupRef {
        @Override
        public String text() {
            return name;
        }
    }

    record Consumer(String stream, String name) implements GroupRef {
        @Override
        public String text() {
            return stream + " > " + name;
        }
    }
}
