package wavetank.sim.check.jetstream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the check on histories with a known verdict, and on small random histories against an exhaustive search. */
class RealTimeOrderTest {
    /**
     * An operation with its invocation and completion times. A write of sequence n has position 2n, and a read that
     * returns n has position 2n + 1.
     */
    record Op(long invokedAt, long completedAt, long position) {
        static Op write(long invokedAt, long completedAt, long seq) {
            return new Op(invokedAt, completedAt, 2 * seq);
        }

        static Op read(long invokedAt, long completedAt, long seq) {
            return new Op(invokedAt, completedAt, 2 * seq + 1);
        }
    }

    static Stream<Arguments> histories() {
        return Stream.of(
                Arguments.of(
                        "sequential operations", true, List.of(Op.write(1, 2, 1), Op.write(3, 4, 2), Op.read(5, 6, 2))),
                Arguments.of("concurrent writes in either order", true, List.of(Op.write(1, 9, 2), Op.write(2, 8, 1))),
                Arguments.of(
                        "a read during a write sees the old or the new value",
                        true,
                        List.of(Op.write(1, 2, 1), Op.write(3, 9, 2), Op.read(4, 5, 1), Op.read(6, 7, 2))),
                Arguments.of(
                        "a later write is ordered before an earlier one",
                        false,
                        List.of(Op.write(1, 2, 2), Op.write(3, 4, 1))),
                Arguments.of(
                        "a stale read after the write completed",
                        false,
                        List.of(Op.write(1, 2, 1), Op.write(3, 4, 2), Op.read(5, 6, 1))),
                Arguments.of(
                        "reads return the new and then the old value during a write",
                        false,
                        List.of(Op.write(1, 2, 1), Op.write(3, 9, 2), Op.read(4, 5, 2), Op.read(6, 7, 1))),
                Arguments.of(
                        "a value is read before it is written", false, List.of(Op.read(1, 2, 1), Op.write(3, 4, 1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("histories")
    void classifiesKnownHistories(String name, boolean linearizable, List<Op> history) {
        assertThat(isLinearizable(history)).isEqualTo(linearizable);
        assertThat(isLinearizableByExhaustiveSearch(history)).isEqualTo(linearizable);
    }

    @Property(tries = 2_000)
    void agreesWithExhaustiveSearch(@ForAll("smallHistories") List<Op> history) {
        assertThat(isLinearizable(history)).isEqualTo(isLinearizableByExhaustiveSearch(history));
    }

    private static boolean isLinearizable(List<Op> history) {
        RealTimeOrder order = new RealTimeOrder();
        boolean isLinearizable = true;
        for (Op op : history.stream()
                .sorted(Comparator.comparingLong(Op::completedAt))
                .toList()) {
            isLinearizable &= order.complete(op.invokedAt(), op.completedAt(), op.position());
        }
        return isLinearizable;
    }

    /**
     * Returns whether some order has ascending positions and preserves the real-time order of non-overlapping
     * operations.
     */
    private static boolean isLinearizableByExhaustiveSearch(List<Op> remaining) {
        if (remaining.isEmpty()) {
            return true;
        }
        for (Op first : remaining) {
            boolean mayBeFirst = remaining.stream()
                    .allMatch(
                            other -> first.position() <= other.position() && first.invokedAt() <= other.completedAt());
            List<Op> others = new ArrayList<>(remaining);
            others.remove(first);
            if (mayBeFirst && isLinearizableByExhaustiveSearch(others)) {
                return true;
            }
        }
        return false;
    }

    @Provide
    Arbitrary<List<Op>> smallHistories() {
        Arbitrary<long[]> spans = Combinators.combine(
                        Arbitraries.longs().between(0, 12), Arbitraries.longs().between(0, 6))
                .as((invokedAt, duration) -> new long[] {invokedAt, invokedAt + duration});
        Arbitrary<Long> positions = Arbitraries.longs().between(1, 6);
        return Combinators.combine(spans, positions)
                .as((span, position) -> new Op(2 * span[0], 2 * span[1] + 1, position))
                .list()
                .ofMinSize(1)
                .ofMaxSize(5);
    }
}
