package wavetank.core.raft.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AckTrackerTest {
    @Test
    void acknowledgementsAreKeptForEachIndexWhileTheWindowGrows() {
        AckTracker acks = new AckTracker();
        for (long index = 11; index <= 500; index++) {
            acks.add(index, (int) (index % 5), 10);
        }
        acks.add(300, 4, 10);
        assertThat(acks.count(300, 10)).isEqualTo(2);
        assertThat(acks.count(11, 10)).isEqualTo(1);
        assertThat(acks.count(10, 10)).isZero();
        for (long index = 11; index <= 299; index++) {
            acks.drop(index);
        }
        assertThat(acks.count(300, 299)).isEqualTo(2);
        acks.add(299 + 512, 1, 299);
        assertThat(acks.count(299 + 512, 299)).isEqualTo(1);
        acks.clear();
        assertThat(acks.count(300, 299)).isZero();
    }
}
