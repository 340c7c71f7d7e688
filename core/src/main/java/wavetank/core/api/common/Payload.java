package wavetank.core.api.common;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable message body, shared by reference. It is stored as a prefix and a size. The bytes after the prefix are
 * zeros and are materialized only on demand, so large simulated messages use little memory.
 */
public final class Payload {
    public static final Payload EMPTY = new Payload(new byte[0], 0);

    private final byte[] prefix;
    private final int size;

    private Payload(byte[] prefix, int size) {
        this.prefix = prefix;
        this.size = size;
    }

    /** Creates a payload from a copy of the bytes. */
    public static Payload of(byte[] bytes) {
        return new Payload(bytes.clone(), bytes.length);
    }

    public static Payload of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new Payload(bytes, bytes.length);
    }

    /** Creates a payload of {@code size} bytes that starts with the given string, truncated if it is longer. */
    public static Payload sized(String prefix, int size) {
        byte[] bytes = prefix.getBytes(StandardCharsets.UTF_8);
        return new Payload(bytes.length > size ? Arrays.copyOf(bytes, size) : bytes, size);
    }

    /** Returns the wire size in bytes. */
    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(prefix, size);
    }

    /** Decodes the whole body as UTF-8. */
    public String text() {
        return new String(prefix.length == size ? prefix : toBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Payload that && size == that.size && Arrays.equals(toBytes(), that.toBytes());
    }

    @Override
    public int hashCode() {
        return 31 * size + Arrays.hashCode(prefix);
    }

    @Override
    public String toString() {
        return size + " B";
    }
}
