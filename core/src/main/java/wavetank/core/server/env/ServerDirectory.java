package wavetank.core.server.env;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import wavetank.core.kernel.NameHash;

/** The names behind peer indices. Only who has heard of a server may use its name; its id is a function of the name. */
public final class ServerDirectory {
    private final List<String> names;
    private final List<String> ids;

    public ServerDirectory(List<String> names) {
        this.names = new ArrayList<>();
        this.ids = new ArrayList<>();
        names.forEach(this::add);
    }

    /** One server more, behind the next index. */
    public void add(String name) {
        names.add(name);
        ids.add(NameHash.of(name));
    }

    /** The names by index; grows with the directory. */
    public List<String> names() {
        return Collections.unmodifiableList(names);
    }

    public int size() {
        return names.size();
    }

    public String name(int peer) {
        return names.get(peer);
    }

    /** The 8-character peer id. */
    public String id(int peer) {
        return ids.get(peer);
    }

    /** The peer whose id that is, or −1. */
    public int indexOfId(String id) {
        return ids.indexOf(id);
    }

    /** The peer of that name, or −1. */
    public int indexOfName(String name) {
        return names.indexOf(name);
    }
}
