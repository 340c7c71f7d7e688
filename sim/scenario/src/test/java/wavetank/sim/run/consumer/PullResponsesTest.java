package wavetank.sim.run.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;

/**
 * Replays pull requests captured from three nats-server 2.14.5 servers, and compares the messages and statuses that
 * arrive within 1.6 s of each.
 */
final class PullResponsesTest {
    private static final long RESPONSE_WINDOW = 1_600 * MILLISECOND;

    private final ClusterFixture fixture =
            ClusterFixture.start("scenario: pulls\nclusters: [{name: C1, servers: 3}]\n", 4);
    private final SimClient client = fixture.run().cluster().connect(fixture.server("n1-c1"), "APP", "app");

    /** Collects the responses to one request, in order. */
    private static final class ResponseCollector implements ResponseListener {
        final List<String> texts = new ArrayList<>();

        @Override
        public void onResponse(Headers headers, Payload payload) {
            texts.add(text(headers, payload));
        }

        @Override
        public void onNoResponders() {
            texts.add("no responders");
        }

        @Override
        public void onDelivery(Delivery delivery) {
            texts.add(text(delivery.headers(), delivery.payload()));
        }

        private static String text(Headers headers, Payload payload) {
            TreeMap<String, String> otherHeaders = new TreeMap<>();
            headers.fields().forEach(header -> otherHeaders.put(header.name(), header.value()));
            otherHeaders.replace("Nats-Pin-Id", "PIN");
            String status = otherHeaders.remove("Status");
            String description = otherHeaders.remove("Description");
            String summary = status == null ? payload.text() : status + " " + description;
            return summary
                    + otherHeaders.entrySet().stream()
                            .map(header -> " " + header.getKey() + "=" + header.getValue())
                            .collect(Collectors.joining());
        }
    }

    @Test
    void responsesMatchRealServer() {
        SoftAssertions softly = new SoftAssertions();
        for (String line : RunResources.resource("captured/pulls.tsv").lines().toList()) {
            String[] parts = line.split("\t", -1);
            boolean isPull = !parts[0].contains(".");
            String subject = isPull ? "$JS.API.CONSUMER.MSG.NEXT.O." + parts[0] : parts[0];
            ResponseCollector responses = new ResponseCollector();
            long requestId = client.request(subject, Headers.NONE, Payload.of(parts[1]), responses);
            fixture.advance(isPull ? RESPONSE_WINDOW : SECOND);
            client.cancelRequest(requestId);
            if (isPull) {
                softly.assertThat(String.join(" ; ", responses.texts)).as(line).isEqualTo(parts[2]);
            }
        }
        softly.assertAll();
    }
}
