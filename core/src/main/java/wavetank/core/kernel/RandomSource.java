package wavetank.core.kernel;

/**
 * A stateless random number generator. Each draw (generated value) is a pure function of the seed, a
 * {@link RandomStream} and three keys, so it does not depend on the number or order of other draws.
 */
public final class RandomSource {
    private static final long GAMMA = 0x9E3779B97F4A7C15L;

    private final long seed;

    public RandomSource(long seed) {
        this.seed = mix(seed + GAMMA);
    }

    /** Returns 64 random bits. */
    public long bits(RandomStream randomStream, long a, long b, long c) {
        return bits(partialHash(partialHash(randomStream, a), b), c);
    }

    /** Returns the partial hash of a stream and its first key. Callers can cache it to speed up repeated draws. */
    public long partialHash(RandomStream randomStream, long a) {
        return mix((seed + randomStream.id * GAMMA) ^ a * 0xD6E8FEB86659FD93L);
    }

    /** Extends a partial hash with the second key. */
    public static long partialHash(long key, long b) {
        return mix(key ^ b * 0xA0761D6478BD642FL);
    }

    /**
     * Returns 64 random bits from a partial hash of the first two keys. The result equals that of the four-argument
     * overload.
     */
    public static long bits(long key, long c) {
        return mix(key ^ c * 0xE7037ED1A0B428DBL);
    }

    /** Returns a uniform value in [0, bound) for a positive bound. The bias is below 2⁻³² for the bounds used here. */
    public long below(long bound, RandomStream randomStream, long a, long b, long c) {
        return below(bound, bits(randomStream, a, b, c));
    }

    /** Maps random bits to a uniform value in [0, bound) for a positive bound. */
    public static long below(long bound, long bits) {
        assert bound > 0 : bound;
        return Math.multiplyHigh(bits >>> 1, bound << 1);
    }

    /** Returns a uniform value in [0, 1). */
    public double uniformDouble(RandomStream randomStream, long a, long b, long c) {
        return (bits(randomStream, a, b, c) >>> 11) * 0x1.0p-53;
    }

    /** Stafford's variant 13 of the MurmurHash3 finalizer. */
    private static long mix(long z) {
        long x = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        x = (x ^ (x >>> 27)) * 0x94D049BB133111EBL;
        return x ^ (x >>> 31);
    }
}
