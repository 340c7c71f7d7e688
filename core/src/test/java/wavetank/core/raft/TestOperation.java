package wavetank.core.raft;

import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/** A test operation that has only a name and a size. */
public record TestOperation(String name, int size) implements Operation {
    public TestOperation(String name) {
        this(name, name.length());
    }

    public static Operation command(String name) {
        return new TestOperation(name);
    }

    public static EntryBatch batch(String... names) {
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
