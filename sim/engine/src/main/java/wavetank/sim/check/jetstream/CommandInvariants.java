package wavetank.sim.check.jetstream;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.List;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;

/**
 * Checks that {@code nats} CLI commands terminate (invariant L5). Every request completes or times out, so a command
 * can run forever only by repeating a request, for example by paging through an endless list or polling for a state
 * that is never reached.
 */
final class CommandInvariants implements ClusterObserver {
    private static final String API_PREFIX = "$JS.API.";

    /** Requests with these prefixes are sent once per message and are not counted. */
    private static final String PULL_PREFIX = "$JS.API.CONSUMER.MSG.NEXT.";

    private static final String DIRECT_GET_PREFIX = "$JS.API.DIRECT.GET.";

    /**
     * The number of identical requests after which a command is considered endless. This is about 17 minutes at the
     * CLI's polling interval of 500 ms.
     */
    private static final int MAX_REPEATED_REQUESTS = 2_000;

    private final AssetViolationReporter reporter;

    /** Number of requests per subject on the current command's connection. */
    private final Object2IntOpenHashMap<String> requestCounts = new Object2IntOpenHashMap<>();

    private long currentClientId;

    CommandInvariants(AssetViolationReporter reporter) {
        this.reporter = reporter;
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        if (!client.hasClientInfo()
                || !subject.startsWith(API_PREFIX)
                || subject.startsWith(PULL_PREFIX)
                || subject.startsWith(DIRECT_GET_PREFIX)) {
            return;
        }
        if (client.id() != currentClientId) {
            currentClientId = client.id();
            requestCounts.clear();
        }
        if (requestCounts.addTo(subject, 1) == MAX_REPEATED_REQUESTS) {
            reporter.report(
                    Invariant.L5,
                    MetaInvariants.META_GROUP,
                    List.of(),
                    client.server(),
                    "the command ends within " + MAX_REPEATED_REQUESTS + " requests to " + subject,
                    "the command sent another request");
        }
    }
}
