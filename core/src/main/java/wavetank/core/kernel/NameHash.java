package wavetank.core.kernel;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Derives short ids from names as NATS does ({@code getHashSize} in {@code events.go}). */
public final class NameHash {
    private static final String ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final int LENGTH = 8;

    /** Prototype that is cloned for each use, which is faster than looking up the algorithm. */
    private static final MessageDigest SHA_256 = loadSha256();

    private NameHash() {}

    /** Returns the 8-character peer id of a server name. For example, {@code n1-c1} yields {@code oP5LzZ64}. */
    public static String of(String name) {
        byte[] digest = sha256().digest(name.getBytes(StandardCharsets.UTF_8));
        StringBuilder id = new StringBuilder(LENGTH);
        for (int i = 0; i < LENGTH; i++) {
            id.append(ALPHABET.charAt((digest[i] & 0xff) % ALPHABET.length()));
        }
        return id.toString();
    }

    /** Returns the SHA-256 hash of a string as 64 hexadecimal digits. */
    public static String digest(String text) {
        StringBuilder hex = new StringBuilder(64);
        for (byte b : sha256().digest(text.getBytes(StandardCharsets.UTF_8))) {
            hex.append(Character.forDigit((b >> 4) & 0xf, 16)).append(Character.forDigit(b & 0xf, 16));
        }
        return hex.toString();
    }

    /** Returns a base-62 id of {@code length} characters, at most 10, derived from random bits. */
    public static String fromRandomBits(long bits, int length) {
        assert length <= 10 : length;
        StringBuilder id = new StringBuilder(length);
        long remaining = bits >>> 1;
        for (int i = 0; i < length; i++) {
            id.append(ALPHABET.charAt((int) (remaining % ALPHABET.length())));
            remaining /= ALPHABET.length();
        }
        return id.toString();
    }

    private static MessageDigest sha256() {
        try {
            return (MessageDigest) SHA_256.clone();
        } catch (CloneNotSupportedException e) {
            throw new AssertionError("the SHA-256 provider does not support cloning", e);
        }
    }

    private static MessageDigest loadSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("SHA-256 is not available", e);
        }
    }
}
