package wavetank.sim.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that link numbers, which seed the latency draws, are stable when the cluster grows. */
final class LinkMatrixTest {
    @Test
    void linksKeepTheirNumbersWhenAServerJoins() {
        LinkMatrix links = new LinkMatrix(2, Latency.fixed(1));
        Link existing = links.link(1, 0);
        int number = existing.number();
        links.addServer(Latency.fixed(1));
        assertThat(links.link(1, 0)).isSameAs(existing);
        assertThat(existing.number()).isEqualTo(number);
        Set<Integer> numbers = new HashSet<>();
        for (int from = 0; from < 3; from++) {
            for (int to = 0; to < 3; to++) {
                numbers.add(links.link(from, to).number());
            }
        }
        assertThat(numbers).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5, 6, 7, 8);
    }
}
