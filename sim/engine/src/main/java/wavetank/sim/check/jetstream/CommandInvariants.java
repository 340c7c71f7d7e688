package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.List;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;

/**
 * Commands of the tool come to an end (row L5 of the fault model). Each of their requests is answered or times out, so the one that does not end asks again and again: for the
 * next page of a list that has no last one, or for something that never comes.
 */
final class CommandInvariants implements ClusterObserver {
    private static final String API = "$JS.API.";

    /** Asked for each message. */
    private static final String NEXT = "$JS.API.CONSUMER.MSG.NEXT.";

    private static final String DIRECT = "$JS.API.DIRECT.GET.";

    /** At 500 ms from one question to the next, the tool's way of waiting, that is 17 min. */
    private static final int MAX_REPEATED_REQUESTS = 2_000;

    private final AssetViolationReporter reporter;

    /** By subject: how often the connection of the command has asked that. */
    private final Object2IntOpenHashMap<String> requestCounts = new Object2IntOpenHashMap<>();

    private long connection;

    CommandInvariants(AssetViolationReporter reporter) {
        this.reporter = reporter;
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        if (!client.isExternal()
                || !subject.startsWith(API)
                || subject.startsWith(NEXT)
                || subject.startsWith(DIRECT)) {
            return;
        }
        if (client.id() != connection) {
            connection = client.id();
            requestCounts.clear();
        }
        if (requestCounts.addTo(subject, 1) == MAX_REPEATED_REQUESTS) {
            reporter.report(
                    Invariant.L5,
                    MetaInvariants.GROUP,
                    List.of(),
                    client.server(),
                    "an end of the command that has sent " + MAX_REPEATED_REQUESTS + " requests to " + subject,
                    "it sends another one");
        }
    }
}
