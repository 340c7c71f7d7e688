package wavetank.core.server.env;

import java.util.HashMap;
import java.util.Map;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.monitor.ApiStats;

/** Sends API responses to clients and counts them, in total and per account. */
public final class ApiResponder {
    private static final class Count {
        long total;
        long errors;
    }

    private final Outbox outbox;
    private final int apiLevel;
    private final Runnable onChange;
    private final Count serverCount = new Count();
    private final Map<String, Count> accountCounts = new HashMap<>();

    /**
     * Creates a responder with all counts at zero.
     *
     * @param apiLevel API level to report in the statistics
     * @param onChange runs after each counted response
     */
    public ApiResponder(Outbox outbox, int apiLevel, Runnable onChange) {
        this.outbox = outbox;
        this.apiLevel = apiLevel;
        this.onChange = onChange;
    }

    /** Sends a response and counts it, even if the request has no reply inbox. */
    public void respond(String account, Inbox to, ApiResponse response) {
        count(account, response instanceof ApiResponse.Failed);
        outbox.reply(to, response);
    }

    /** Sends a response and counts it, unless {@code to} is {@link Inbox#NONE}. */
    public void respondIfRequested(String account, Inbox to, ApiResponse response) {
        if (!to.isNone()) {
            respond(account, to, response);
        }
    }

    /** Counts a successful call whose response is sent by a stream replica. */
    public void countSuccess(String account) {
        count(account, false);
    }

    private void count(String account, boolean failed) {
        Count accountCount = accountCounts.computeIfAbsent(account, a -> new Count());
        accountCount.total++;
        serverCount.total++;
        if (failed) {
            accountCount.errors++;
            serverCount.errors++;
        }
        onChange.run();
    }

    public ApiStats serverStats() {
        return new ApiStats(apiLevel, serverCount.total, serverCount.errors, 0);
    }

    /** Returns the counts of one account, with the server's API level. */
    public ApiStats accountStats(String account) {
        Count accountCount = accountCounts.getOrDefault(account, new Count());
        return new ApiStats(apiLevel, accountCount.total, accountCount.errors, 0);
    }
}
