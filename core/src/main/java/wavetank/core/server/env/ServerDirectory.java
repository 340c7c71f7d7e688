package wavetank.core.server.env;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import wavetank.core.kernel.NameHash;

/**
 * Maps peer indexes to server names and peer ids. A peer id is a hash of the name. This directory lists all servers,
 * but a server may include another server's name in its output only if that server is in its own {@link NodeRegistry}.
 */
public final class ServerDirectory {
    private final List<String> names;
    private final List<String> ids;

    public ServerDirectory(List<String> names) {
        this.names = new ArrayList<>();
        this.ids = new ArrayList<>();
        names.forEach(this::add);
    }

    /** Adds a server with the next free index. */
    public void add(String name) {
        names.add(name);
        ids.add(NameHash.of(name));
    }

    /** Returns a live, read-only list of the names, by index. */
    public List<String> names() {
        return Collections.unmodifiableList(names);
    }

    public int size() {
        return names.size();
    }

    public String name(int peer) {
        return names.get(peer);
    }

    /** Returns the 8-character peer id. */
    public String id(int peer) {
        return ids.get(peer);
    }

    /** Returns the index of the server with this peer id, or -1. */
    public int indexOfId(String id) {
        return ids.indexOf(id);
    }

    /** Returns the index of the server with this name, or -1. */
    public int indexOfName(String name) {
        return names.indexOf(name);
    }
}
