package wavetank.core.api.monitor;

import java.util.List;

/**
 * The options of a monitoring request, excluding the filter that selects which servers respond. Names follow the option
 * structs of nats-server.
 */
public sealed interface MonitorOptions {
    /**
     * A request for the server's identity. Unlike other monitoring responses, the response is not wrapped in an object
     * with {@code server} and {@code data} fields.
     */
    record Idz() implements MonitorOptions {}

    record Varz() implements MonitorOptions {}

    /**
     * HEALTHZ options. Empty or false components are unset. {@code jsEnabled} is the deprecated name of
     * {@code jsEnabledOnly}.
     */
    record Healthz(
            boolean jsEnabled,
            boolean jsEnabledOnly,
            boolean jsServerOnly,
            boolean jsMetaOnly,
            String account,
            String stream,
            String consumer,
            boolean details)
            implements MonitorOptions {
        public static final Healthz ALL = new Healthz(false, false, false, false, "", "", "", false);
    }

    /**
     * RAFTZ options. An empty {@code account} selects the system account, which holds only the meta group. An empty
     * {@code group} selects all groups.
     */
    record Raftz(String account, String group) implements MonitorOptions {}

    /**
     * CONNZ options.
     *
     * @param sort a NATS {@code SortOpt}; empty sorts by connection id
     * @param auth whether to include users and accounts; required for filtering by them
     * @param limit page size; 0 means 1,024
     * @param cid connection id; 0 selects all
     * @param state 0 for open connections, 1 for closed ones, 2 for all
     */
    record Connz(
            String sort,
            boolean auth,
            boolean subscriptions,
            boolean subscriptionsDetail,
            int offset,
            int limit,
            long cid,
            String mqttClient,
            int state,
            String user,
            String account,
            String filterSubject)
            implements MonitorOptions {
        public static final Connz ALL = new Connz("", false, false, false, 0, 0, 0, "", 0, "", "", "");

        /** Returns a copy restricted to one account. */
        public Connz forAccount(String accountName) {
            return new Connz(
                    sort,
                    auth,
                    subscriptions,
                    subscriptionsDetail,
                    offset,
                    limit,
                    cid,
                    mqttClient,
                    state,
                    user,
                    accountName,
                    filterSubject);
        }
    }

    record Routez(boolean subscriptions, boolean subscriptionsDetail) implements MonitorOptions {}

    /** GATEWAYZ options. An empty {@code name} selects all gateways. */
    record Gatewayz(
            String name,
            boolean accounts,
            String accountName,
            boolean accountSubscriptions,
            boolean accountSubscriptionsDetail)
            implements MonitorOptions {}

    record Leafz(boolean subscriptions, String account) implements MonitorOptions {}

    /** ACCOUNTZ options. An empty {@code account} requests the names of all accounts. */
    record Accountz(String account) implements MonitorOptions {}

    /**
     * SUBSZ options.
     *
     * @param account empty selects all accounts
     * @param test a subject that the listed subscriptions must match; empty selects all
     */
    record Subsz(int offset, int limit, boolean subscriptions, String account, String test) implements MonitorOptions {
        /** Returns a copy restricted to one account that also lists its subscriptions. */
        public Subsz forAccount(String accountName) {
            return new Subsz(offset, limit, true, accountName, test);
        }
    }

    /** A request for the details of one account. */
    record AccountInfo() implements MonitorOptions {}

    /**
     * ACCSTATZ options. An empty {@code accounts} list selects all accounts with connections, or all accounts if
     * {@code unused} is set.
     */
    record Accstatz(List<String> accounts, boolean unused) implements MonitorOptions {
        /** Returns a copy restricted to one account. */
        public Accstatz forAccount(String accountName) {
            return new Accstatz(List.of(accountName), unused);
        }
    }

    /** IPQUEUESZ options. {@code all} includes empty queues; {@code filter} is a substring of the queue name. */
    record Ipqueuesz(boolean all, String filter) implements MonitorOptions {}

    record Profilez(String name, int debug) implements MonitorOptions {}

    record Expvarz() implements MonitorOptions {}

    /** A request to disconnect a client. */
    record Kick(long cid) implements MonitorOptions {}
}
