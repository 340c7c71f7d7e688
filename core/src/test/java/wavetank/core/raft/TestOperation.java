package wavetank.core.raft;

/** An operation that is no more than its name. */
record TestOperation(String name, int size) implements Operation {
    TestOperation(String name) {
        this(name, name.length());
    }

    static Operation command(String name) {
        return new TestOperation(name);
    }

    static EntryBatch batch(String... names) {
        Entry[] entries = new Entry[names.length];
        for (int i = 0; i < names.length; i++) {
            entries[i] = command(names[i]);
        }
        return EntryBatch.copyOf(entries, 0, entries.length);
    }

    @Override
    public String toString() {
        return name;
    }
}
