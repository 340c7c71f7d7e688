package wavetank.launcher;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** A lambda of each kind, and what each gives. */
public final class Samples implements Supplier<List<Object>> {
    private final List<Object> results = new ArrayList<>();

    private interface Greeting {
        String name();

        default Supplier<String> later() {
            return () -> "hello " + name();
        }

        static String nobody() {
            return "nobody";
        }
    }

    private record Secret(long value) {
        private String told() {
            return "secret " + value;
        }
    }

    @Override
    public List<Object> get() {
        capture(1L << 40, 2.5, "abc");
        refer();
        convert();
        results.add(constant() == constant());
        results.add(((Supplier<String> & Serializable) () -> "left alone").get());
        return results;
    }

    private static Runnable constant() {
        return () -> {};
    }

    private void capture(long wide, double wider, String text) {
        LongUnaryOperator sum = more -> (long) (wide * wider) - text.length() * more + results.size();
        results.add(sum.applyAsLong(7));
    }

    private void refer() {
        Function<Integer, Secret> constructor = Secret::new;
        results.add(constructor.andThen(Secret::told).apply(3));
        Greeting ofInterface = Greeting::nobody;
        results.add(ofInterface.later().get());
        IntFunction<String[]> array = String[]::new;
        results.add(array.apply(2).length);
        ToIntFunction<StringBuilder> inherited = StringBuilder::length;
        results.add(inherited.applyAsInt(new StringBuilder("four")));
    }

    private void convert() {
        IntToLongFunction widens = Long::signum;
        results.add(widens.applyAsLong(-9));
        Function<Character, Object> unboxesAndBoxes = Long::bitCount;
        results.add(unboxesAndBoxes.apply('a'));
        ToLongFunction<Integer> erased = List.of(5, 6)::get;
        results.add(erased.applyAsLong(1));
        AtomicLong sum = new AtomicLong();
        LongConsumer dropsResult = sum::addAndGet;
        dropsResult.accept(11);
        results.add(sum.get());
    }
}
