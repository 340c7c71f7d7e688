package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.HashMap;
import java.util.Map;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.server.env.AdvisoryPublisher;
import wavetank.core.server.handler.ApiContext;

/**
 * Publishes client connect, disconnect and connection count events in the system account. A server that is stopping
 * publishes none.
 */
public final class ConnectionEvents {
    /** NATS {@code eventsHBInterval}. */
    private static final long PERIOD = 30 * SECOND;

    private final ApiContext api;
    private final AdvisoryPublisher advisories;
    private final ServerReporter reporter;
    private final AccountzHandler accounts;

    /** Number of count updates per account. A periodic update is skipped if a newer update has superseded it. */
    private final Map<String, Long> updateCounts = new HashMap<>();

    public ConnectionEvents(ApiContext api, AdvisoryPublisher advisories, ServerReporter reporter) {
        this.api = api;
        this.advisories = advisories;
        this.reporter = reporter;
        this.accounts = new AccountzHandler(api);
    }

    public void onConnected(ClientInfo client) {
        if (hasInterest(Advisory.ClientConnect.subject(client.account()))) {
            publish(new Advisory.ClientConnect(reporter.serverInfo(), client));
        }
        publishConnectionCount(client.account());
    }

    public void onDisconnected(ClientInfo client, DataStats sent, DataStats received, String reason) {
        if (hasInterest(Advisory.ClientDisconnect.subject(client.account()))) {
            publish(new Advisory.ClientDisconnect(
                    reporter.serverInfo(), client, api.env.clock().at(api.env.now()), sent, received, reason));
        }
        publishConnectionCount(client.account());
    }

    /**
     * Publishes an account's connection count, and repeats it periodically while the count is positive (NATS
     * {@code sendAccConnsUpdate}).
     */
    private void publishConnectionCount(String account) {
        MonitorData.AccountStat stat = null;
        for (String subject : Advisory.AccountConnections.subjects(account)) {
            if (hasInterest(subject)) {
                stat = accounts.accountStat(account);
                publish(new Advisory.AccountConnections(subject, reporter.serverInfo(), stat));
            }
        }
        long generation = updateCounts.merge(account, 1L, Long::sum);
        if (stat != null && stat.connections() > 0) {
            api.env.scheduler().schedule(PERIOD, () -> {
                if (updateCounts.getOrDefault(account, 0L) == generation) {
                    publishConnectionCount(account);
                }
            });
        }
    }

    /**
     * Handles {@code $SYS.REQ.ACCOUNT.<account>.CONNS}. Sends no response if the account has no connections here (NATS
     * {@code connsRequest}).
     */
    public void respond(Inbox reply, String account) {
        MonitorData.AccountStat stat = accounts.accountStat(account);
        if (stat.connections() > 0) {
            Advisory advisory = new Advisory.AccountConnections(reply.subject(), reporter.serverInfo(), stat);
            api.runtime.reply(reply, new ApiResponse.AdvisoryEvent(advisories.notice(advisory)));
        }
    }

    private boolean hasInterest(String subject) {
        return !api.stopping && api.runtime.hasInterest(AdvisoryPublisher.SYSTEM_ACCOUNT, subject);
    }

    private void publish(Advisory advisory) {
        advisories.publish(AdvisoryPublisher.SYSTEM_ACCOUNT, advisory);
    }
}
