package wavetank.sim.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import wavetank.core.kernel.RandomSource;
import wavetank.sim.net.Impairment;

/** Tests arrival times on a client connection with a base latency of 1 ms. */
final class ClientChannelTest {
    private static final long LATENCY = MILLISECOND;

    private final ClientChannel channel = new ClientChannel(new RandomSource(1), 0);

    @Test
    void bandwidthLimitsSendRate() {
        Impairment limitedBandwidth = new Impairment(0, 0, 0, 1_000_000, Impairment.UNLIMITED);
        assertThat(channel.arrivalTime(0, LATENCY, 5_000, limitedBandwidth)).isEqualTo(6_000);
        assertThat(channel.arrivalTime(0, LATENCY, 1_000, limitedBandwidth)).isEqualTo(7_000);
        assertThat(channel.arrivalTime(20_000, LATENCY, 1_000, limitedBandwidth))
                .isEqualTo(22_000);
    }

    @Test
    void lostMessageDelaysLaterMessages() {
        Impairment lossy = new Impairment(0.1, 0, 0, Impairment.UNLIMITED, Impairment.UNLIMITED);
        long[] arrivals = IntStream.range(0, 1_000)
                .mapToLong(i -> channel.arrivalTime(i * MILLISECOND, LATENCY, 100, lossy))
                .toArray();
        assertThat(arrivals).isSorted().contains(LATENCY);
        assertThat(IntStream.range(0, 1_000)).anyMatch(i -> arrivals[i] == (i + 200) * MILLISECOND + LATENCY);
        assertThat(channel.arrivalTime(SECOND, LATENCY, 100, Impairment.NONE)).isGreaterThanOrEqualTo(arrivals[999]);
    }
}
