package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.NEVER;

import wavetank.core.api.ServerContext;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomStream;

/**
 * The pinned client of a priority group, which receives all messages for as long as it keeps pulling (NATS
 * {@code assignNewPinId}, {@code setPinnedTimer}).
 */
final class PinnedClient {
    private static final int ID_LENGTH = 22;
    private static final int CHARS_PER_RANDOM_VALUE = 10;

    /** Listener for pin changes. */
    interface Listener {
        void onPinned(String group, String id);

        /** Called when the pin is removed. {@code reason} is {@code admin} or {@code timeout}. */
        void onUnpinned(String group, String reason);
    }

    private final ServerContext env;
    private final Listener listener;
    private String id = "";
    private String group = "";
    private long pinnedAt;
    private long expiresAt = NEVER;

    PinnedClient(ServerContext env, Listener listener) {
        this.env = env;
        this.listener = listener;
    }

    /** Returns the pin id that pull requests must carry, or an empty string if no client is pinned. */
    String id() {
        return id;
    }

    /** Returns the virtual time (µs) at which the pin expires, or {@code NEVER}. */
    long deadline() {
        return expiresAt;
    }

    /** Pins the requesting client and returns its new pin id. Returns an empty string if the request names no group. */
    String assign(String newGroup, long timeoutMicros) {
        if (newGroup.isEmpty()) {
            return "";
        }
        StringBuilder chars = new StringBuilder();
        for (int part = 0; chars.length() < ID_LENGTH; part++) {
            long bits = env.random().bits(RandomStream.IDS, env.server(), env.now(), part);
            chars.append(NameHash.fromRandomBits(bits, CHARS_PER_RANDOM_VALUE));
        }
        id = chars.substring(0, ID_LENGTH);
        group = newGroup;
        pinnedAt = env.now();
        expiresAt = pinnedAt + timeoutMicros;
        listener.onPinned(group, id);
        return id;
    }

    /** Extends the pin if the given id is the current pin id. */
    void refresh(String pinId, long timeoutMicros) {
        if (!id.isEmpty() && pinId.equals(id)) {
            expiresAt = env.now() + timeoutMicros;
        }
    }

    /** Removes the pin if it has expired. */
    void checkTimeout() {
        if (expiresAt <= env.now()) {
            clear();
            listener.onUnpinned(group, "timeout");
        }
    }

    /** Removes the pin at an administrator's request. The listener is notified even if no client was pinned. */
    void release(String groupName) {
        clear();
        listener.onUnpinned(groupName, "admin");
    }

    /** Removes the pin without notifying the listener. */
    void clear() {
        id = "";
        expiresAt = NEVER;
    }

    ConsumerInfo.Pinned info() {
        return id.isEmpty()
                ? ConsumerInfo.Pinned.NONE
                : new ConsumerInfo.Pinned(id, env.clock().at(pinnedAt));
    }
}
