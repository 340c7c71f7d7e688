package wavetank.core.api.subject;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

final class SubjectTreeTest {
    @Property(tries = 300)
    void findsPatternsThatMatchSubject(
            @ForAll("patterns") @Size(max = 40) List<String> patterns,
            @ForAll("patterns") @Size(max = 20) List<String> removed,
            @ForAll("subjects") String subject) {
        SubjectTree<String> tree = new SubjectTree<>();
        List<String> remaining = new ArrayList<>(patterns);
        patterns.forEach(pattern -> tree.add(pattern, pattern));
        for (String pattern : removed) {
            tree.remove(pattern, pattern);
            remaining.remove(pattern);
        }
        List<String> found = new ArrayList<>();
        tree.match(subject, found::add);
        assertThat(found)
                .containsExactlyInAnyOrderElementsOf(remaining.stream()
                        .filter(pattern -> Subjects.matches(pattern, subject))
                        .toList());
    }

    @Property(tries = 300)
    void findsOverlappingPatterns(
            @ForAll("patterns") @Size(max = 40) List<String> patterns,
            @ForAll("patterns") @Size(min = 1, max = 1) List<String> query) {
        SubjectTree<String> tree = new SubjectTree<>();
        patterns.forEach(pattern -> tree.add(pattern, pattern));
        List<String> found = new ArrayList<>();
        tree.forEachOverlapping(query.get(0), found::add);
        assertThat(found)
                .containsExactlyInAnyOrderElementsOf(patterns.stream()
                        .filter(pattern -> Subjects.overlap(pattern, query.get(0)))
                        .toList());
    }

    @Provide
    Arbitrary<String> subjects() {
        return Arbitraries.of("a", "b", "ab", "ba", "c")
                .list()
                .ofMinSize(1)
                .ofMaxSize(4)
                .map(t -> String.join(".", t));
    }

    @Provide
    Arbitrary<List<String>> patterns() {
        Arbitrary<String> head = Arbitraries.of("a", "b", "ab", "ba", "*", "d", "e", "f", "g");
        return Arbitraries.of("a", "b", "ab", ">", "*")
                .flatMap(last -> head.list().ofMaxSize(3).map(tokens -> {
                    List<String> all = new ArrayList<>(tokens);
                    all.add(last);
                    return String.join(".", all);
                }))
                .list();
    }
}
