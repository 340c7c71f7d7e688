package wavetank.sim.natscli.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.sim.natscli.format.ReportFixtures;

/** Compares the graph of {@code stream report --dot} with that of natscli v0.4.0. */
class ReplicationGraphTest {
    private static StreamInfo stream(StreamConfigBuilder config) {
        return ReportFixtures.stream(
                config.build(), ReportFixtures.state(0, 0, 0, 0), ReportFixtures.cluster("c1", "n1-c1"));
    }

    private static StreamConfigBuilder mirror(String name, String origin) {
        StreamConfigBuilder config = ReportFixtures.config(name).mirror(StreamSource.of(origin));
        return config;
    }

    private static StreamConfigBuilder sourcing(String name, String... origins) {
        StreamConfigBuilder config = ReportFixtures.config(name)
                .sources(List.of(origins).stream().map(StreamSource::of).toList());
        return config;
    }

    private static String dot(ApiResponse.StreamList streams) {
        return StreamReport.renderDot(streams, StreamReport.Options.DEFAULT);
    }

    @Test
    void mirrorsAndSourcesAreEdgesFromTheirOrigins() {
        ApiResponse.StreamList streams = ReportFixtures.streams(
                stream(mirror("MIR", "ORDERS_2")),
                stream(ReportFixtures.config("ORDERS_0")),
                stream(ReportFixtures.config("ORDERS_2")),
                stream(sourcing("SRC", "ORDERS_2", "ORDERS_0")));
        assertThat(dot(streams).replace("\t", "    "))
                .isEqualTo(
                        """
                        digraph  {
                            label="Stream Replication Structure";
                            n1[label="MIR"];
                            n4[label="ORDERS_0"];
                            n2[label="ORDERS_2"];
                            n3[label="SRC"];
                            n4->n3[color="green"];
                            n2->n1[color="blue",label="Mirror"];
                            n2->n3[color="green"];
                           \s
                        }
                        """);
    }

    @Test
    void graphIsEmptyWithoutMirrorsOrSources() {
        assertThat(dot(ReportFixtures.streams(stream(ReportFixtures.config("ORDERS")))))
                .isEmpty();
    }
}
