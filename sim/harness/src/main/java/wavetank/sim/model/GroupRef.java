package wavetank.sim.model;

/** A reference to a Raft group: the meta group, a stream or a consumer. */
public sealed interface GroupRef {
    /** Returns the reference in scenario syntax. */
    String text();

    /** Returns the reference to a stream that names its account: {@code ACCOUNT/STREAM}. */
    static String qualify(String account, String stream) {
        return account + "/" + stream;
    }

    /** Returns the stream name in a stream reference, without the account. */
    static String streamName(String reference) {
        return reference.substring(reference.indexOf('/') + 1);
    }

    record Meta() implements GroupRef {
        @Override
        public String text() {
            return "meta";
        }
    }

    /**
     * A stream. {@code name} is a stream reference: the name of the stream or, if that denotes a stream of another
     * account, {@code ACCOUNT/STREAM}.
     */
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
