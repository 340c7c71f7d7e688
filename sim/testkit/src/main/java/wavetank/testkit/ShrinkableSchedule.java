package wavetank.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;

/**
 * A generated schedule and the simpler schedules that jqwik tries after a failure.
 *
 * <p>A jqwik list does not suit a schedule, because removing an element also removes its delay and so changes the
 * timing of all later faults. This class removes runs of steps at every position, as in delta debugging (Zeller and
 * Hildebrandt, 2002), both with and without their delays. It then simplifies the remaining steps.
 */
final class ShrinkableSchedule implements Shrinkable<FaultSchedule> {
    /** A delay followed by actions that are kept or removed together. */
    record Element(Duration delay, Shrinkable<List<ClusterAction>> actions) {}

    /**
     * The constraints that every shrunk schedule also meets.
     *
     * @param delays the delays to choose from, in ascending order
     */
    record Bounds(int minSize, int maxSize, List<Duration> delays) {}

    private final List<Element> elements;
    private final Bounds bounds;

    ShrinkableSchedule(List<Element> elements, Bounds bounds) {
        this.elements = List.copyOf(elements);
        this.bounds = bounds;
    }

    @Override
    public FaultSchedule value() {
        List<FaultSchedule.Step> steps = new ArrayList<>();
        for (Element element : elements) {
            Duration delay = element.delay();
            for (ClusterAction action : element.actions().value()) {
                steps.add(new FaultSchedule.Step(delay, action));
                delay = Duration.ZERO;
            }
        }
        return FaultSchedule.of(steps.subList(0, Math.min(steps.size(), bounds.maxSize())));
    }

    /** Returns the candidates, each of which has a lower distance. No two are equal, since each costs a test run. */
    @Override
    public Stream<Shrinkable<FaultSchedule>> shrink() {
        Set<FaultSchedule> seen = new HashSet<>(Set.of(value()));
        Stream<List<Element>> simplified =
                Stream.concat(forEachElement(this::withSimplerActions), forEachElement(this::withShorterDelay));
        return Stream.concat(withFewerElements(), simplified)
                .<Shrinkable<FaultSchedule>>map(candidate -> new ShrinkableSchedule(candidate, bounds))
                .filter(candidate -> seen.add(candidate.value()));
    }

    @Override
    public ShrinkingDistance distance() {
        long delayMicros = 0;
        ShrinkingDistance actions = ShrinkingDistance.of(0);
        for (Element element : elements) {
            delayMicros += Arguments.micros(element.delay(), "delay");
            actions = actions.plus(element.actions().distance());
        }
        return ShrinkingDistance.of(elements.size()).append(actions).append(ShrinkingDistance.of(delayMicros));
    }

    private Stream<List<Element>> forEachElement(IntFunction<Stream<List<Element>>> candidates) {
        return IntStream.range(0, elements.size()).boxed().flatMap(candidates::apply);
    }

    private Stream<List<Element>> withFewerElements() {
        int removable = elements.size() - bounds.minSize();
        return IntStream.iterate(removable, count -> count > 0, count -> count / 2)
                .boxed()
                .flatMap(count -> IntStream.iterate(elements.size(), end -> end >= count, end -> end - count)
                        .boxed()
                        .flatMap(end -> without(end - count, end)));
    }

    /** Removes a range of elements, first with their delays, and then with their delays moved to the next element. */
    private Stream<List<Element>> without(int from, int to) {
        List<Element> rest = new ArrayList<>(elements);
        rest.subList(from, to).clear();
        if (to == elements.size()) {
            return Stream.of(rest);
        }
        Duration sum =
                elements.subList(from, to + 1).stream().map(Element::delay).reduce(Duration.ZERO, Duration::plus);
        Duration max = bounds.delays().get(bounds.delays().size() - 1);
        Element delayed =
                new Element(sum.compareTo(max) < 0 ? sum : max, rest.get(from).actions());
        return Stream.of(rest, replace(rest, from, delayed));
    }

    private Stream<List<Element>> withSimplerActions(int index) {
        Element element = elements.get(index);
        return element.actions()
                .shrink()
                .map(actions -> replace(elements, index, new Element(element.delay(), actions)));
    }

    private Stream<List<Element>> withShorterDelay(int index) {
        Element element = elements.get(index);
        return bounds.delays().stream()
                .takeWhile(delay -> delay.compareTo(element.delay()) < 0)
                .map(delay -> replace(elements, index, new Element(delay, element.actions())));
    }

    private static List<Element> replace(List<Element> list, int index, Element replacement) {
        List<Element> copy = new ArrayList<>(list);
        copy.set(index, replacement);
        return copy;
    }
}
