package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.api.ServerContext;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomStream;

/** The one client that has a consumer for itself as long as it asks for messages (NATS {@code assignNewPinId}, {@code setPinnedTimer}). */
final class PinnedClient {
    private static final int ID_LENGTH = 22;
    private static final int CHARS_PER_DRAW = 10;

    /** Who is told of it. */
    interface Listener {
        void onPinned(String group, String id);

        /** {@code reason}: {@code admin} or {@code timeout}. */
        void onUnpinned(String group, String reason);
    }

    private final ServerContext env;
    private final Listener listener;
    private String id = "";
    private String group = "";
    private long since;
    private long expiresAt = NEVER;

    PinnedClient(ServerContext env, Listener listener) {
        this.env = env;
        this.listener = listener;
    }

    /** What its client has to say to get messages, or empty. */
    String id() {
        return id;
    }

    /** When the client has asked for nothing for too long, or never. */
    long deadline() {
        return expiresAt;
    }

    /** The group's client is the one that asks now; it may be silent for so many µs. Returns its id, empty if it did not say of which group it is. */
    String assign(String newGroup, long timeoutMicros) {
        if (newGroup.isEmpty()) {
            return "";
        }
        StringBuilder letters = new StringBuilder();
        for (int part = 0; letters.length() < ID_LENGTH; part++) {
            long bits = env.random().bits(RandomStream.IDS, env.server(), env.now(), part);
            letters.append(NameHash.random(bits, CHARS_PER_DRAW));
        }
        id = letters.substring(0, ID_LENGTH);
        group = newGroup;
        since = env.now();
        expiresAt = since + timeoutMicros;
        listener.onPinned(group, id);
        return id;
    }

    /** A client with that id has asked; it may be silent for so many µs from now on. */
    void refresh(String clientId, long timeoutMicros) {
        if (!id.isEmpty() && clientId.equals(id)) {
            expiresAt = env.now() + timeoutMicros;
        }
    }

    /** Its client may have been silent for too long. */
    void checkTimeout() {
        if (expiresAt <= env.now()) {
            clear();
            listener.onUnpinned(group, "timeout");
        }
    }

    /** An administrator wants it to be free; that is told even if it was. */
    void release(String groupName) {
        clear();
        listener.onUnpinned(groupName, "admin");
    }

    /** Nobody has the consumer for itself, and nobody is told. */
    void clear() {
        id = "";
        expiresAt = NEVER;
    }

    ConsumerInfo.Pinned info() {
        return id.isEmpty()
                ? ConsumerInfo.Pinned.NONE
                : new ConsumerInfo.Pinned(id, env.clock().at(since));
    }
}
