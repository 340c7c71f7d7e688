package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Page;
import wavetank.core.api.monitor.AccountReport;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.SublistStats;
import wavetank.core.api.monitor.SubscriptionList;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerSockets;

/** Handler for ACCOUNTZ, ACCSTATZ and SUBSZ: the accounts, and their connections and subscriptions on this server. */
final class AccountzHandler {
    private static final int DEFAULT_LIMIT = 1_024;

    private final ServerStatus status;
    private final SubscriptionCounter subscriptions;

    AccountzHandler(ServerStatus status) {
        this.status = status;
        this.subscriptions = new SubscriptionCounter(status);
    }

    AccountReport listAccounts() {
        List<String> names = new ArrayList<>(accountNames());
        return new AccountReport(status.spec().id(), status.wallTime(), AccountConfig.SYSTEM_ACCOUNT, names, null);
    }

    boolean hasAccount(String name) {
        return accountNames().contains(name);
    }

    private SortedSet<String> accountNames() {
        SortedSet<String> names = new TreeSet<>(status.accounts().keySet());
        names.add(AccountConfig.GLOBAL_ACCOUNT);
        names.add(AccountConfig.SYSTEM_ACCOUNT);
        return names;
    }

    /** Returns the report for one account, or null if the account does not exist. */
    @Nullable
    AccountReport account(String name) {
        AccountReport.Detail detail = detail(name);
        return detail == null
                ? null
                : new AccountReport(
                        status.spec().id(), status.wallTime(), AccountConfig.SYSTEM_ACCOUNT, List.of(), detail);
    }

    AccountReport.@Nullable Detail detail(String name) {
        if (!hasAccount(name)) {
            return null;
        }
        boolean system = name.equals(AccountConfig.SYSTEM_ACCOUNT);
        AccountConfig config = status.accounts().get(name);
        int count = subscriptionCount(name);
        return new AccountReport.Detail(
                name,
                status.spec().started(),
                system,
                false,
                true,
                config != null && config.jetStream(),
                0,
                clientCount(name),
                count,
                system ? SystemServices.exports() : List.of(),
                system ? List.of() : SystemServices.imports(name),
                name,
                stats(count));
    }

    private int clientCount(String account) {
        int clients = 0;
        for (ServerSockets.Client client : status.sockets().clients()) {
            clients += client.account().equals(account) ? 1 : 0;
        }
        return clients;
    }

    private int subscriptionCount(String account) {
        int total = account.equals(AccountConfig.SYSTEM_ACCOUNT)
                ? subscriptions.forSystemAccount()
                : subscriptions.count(account);
        for (ServerSockets.Client client : status.sockets().clients()) {
            total += client.account().equals(account) ? client.subscriptions().size() : 0;
        }
        return total;
    }

    /**
     * Returns the statistics of a newly created subscription list with {@code count} subscriptions: no removals and no
     * cache hits.
     */
    private static SublistStats stats(int count) {
        return new SublistStats(count, 0, count, 0, 0, 0, 0, 0);
    }

    SubscriptionList subscriptions(MonitorOptions.Subsz options) {
        Collection<String> accounts = accountNames();
        int count = subscriptions.total();
        if (!options.account().isEmpty()) {
            accounts = hasAccount(options.account()) ? List.of(options.account()) : List.of();
            count = accounts.isEmpty() ? 0 : subscriptionCount(options.account());
        }
        int limit = options.limit() <= 0 ? DEFAULT_LIMIT : options.limit();
        int offset = Math.max(0, options.offset());
        List<ConnectionList.Subscription> allSubscriptions = List.of();
        if (options.subscriptions()) {
            allSubscriptions = SubscriptionLister.list(status, accounts, options.test());
        }
        List<ConnectionList.Subscription> page =
                Page.at(offset, allSubscriptions.size(), limit).slice(allSubscriptions);
        return new SubscriptionList(
                status.spec().id(), status.wallTime(), stats(count), allSubscriptions.size(), offset, limit, page);
    }

    MonitorData.AccountStats stats(MonitorOptions.Accstatz options) {
        List<MonitorData.AccountStat> stats = new ArrayList<>();
        for (String name : accountNames()) {
            boolean selected =
                    options.accounts().isEmpty() || options.accounts().contains(name);
            if (selected && (options.unused() || clientCount(name) > 0)) {
                stats.add(accountStat(name));
            }
        }
        return new MonitorData.AccountStats(status.spec().id(), status.wallTime(), List.copyOf(stats));
    }

    MonitorData.AccountStat accountStat(String name) {
        DataStats sent = status.sockets().sentToClosedClients(name);
        DataStats received = status.sockets().receivedFromClosedClients(name);
        for (ServerSockets.Client client : status.sockets().clients()) {
            if (client.account().equals(name)) {
                sent = sent.plus(client.out());
                received = received.plus(client.in());
            }
        }
        int clients = clientCount(name);
        return new MonitorData.AccountStat(
                name, name, clients, 0, clients, subscriptionCount(name), traffic(sent), traffic(received), 0);
    }

    private static MonitorData.Traffic traffic(DataStats clientTraffic) {
        return new MonitorData.Traffic(clientTraffic, DataStats.NONE, DataStats.NONE, DataStats.NONE);
    }
}
