package wavetank.core.server.monitor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.subject.Subjects;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;

/**
 * Lists subscriptions for SUBSZ: client subscriptions, and the internal subscriptions on which the server receives
 * client messages and requests. Subscriptions for Raft and server-to-server traffic are counted
 * ({@link SubscriptionCounter}) but not listed.
 */
final class SubscriptionLister {
    private final ServerStatus status;
    private final String testSubject;
    private final List<ConnectionList.Subscription> result = new ArrayList<>();

    /** Connection id of the server's internal client in the current account. */
    private long internalClientId;

    /** Creates a lister for subscriptions that match {@code testSubject}, or for all if it is empty. */
    private SubscriptionLister(ServerStatus status, String testSubject) {
        this.status = status;
        this.testSubject = testSubject;
    }

    static List<ConnectionList.Subscription> list(ServerStatus status, Iterable<String> accounts, String testSubject) {
        SubscriptionLister lister = new SubscriptionLister(status, testSubject);
        for (String account : accounts) {
            lister.internalClientId++;
            lister.addServices(account);
            lister.addStreams(account);
            lister.addClients(account);
        }
        return lister.result;
    }

    private void addServices(String account) {
        List<String> subjects = new ArrayList<>();
        if (account.equals(AccountConfig.SYSTEM_ACCOUNT)) {
            for (String service : SystemServices.SERVER_ENDPOINTS) {
                subjects.add(SystemServices.SERVER_PREFIX + "PING." + service);
                subjects.add(SystemServices.SERVER_PREFIX + status.spec().id() + "." + service);
            }
            subjects.add("$JS.API.>");
        } else {
            SystemServices.imports(account).forEach(serviceImport -> subjects.add(serviceImport.localSubject()));
            Collections.rotate(subjects, 2); // a real server lists the two CONNZ imports first
        }
        addInternal(account, subjects);
    }

    private void addStreams(String account) {
        for (HostedStream stream : status.streams()) {
            if (!stream.assignment().account().equals(account)) {
                continue;
            }
            if (stream.node().isLeader()) {
                addInternal(account, stream.assignment().config().subjects());
            }
            for (HostedConsumer consumer : stream.consumers().values()) {
                if (consumer.node().isLeader()) {
                    String name = stream.assignment().name() + "."
                            + consumer.assignment().name();
                    addInternal(
                            account, List.of("$JS.ACK." + name + ".*.*.*.*.*", "$JS.API.CONSUMER.MSG.NEXT." + name));
                }
            }
        }
    }

    private void addInternal(String account, List<String> subjects) {
        for (int i = 0; i < subjects.size(); i++) {
            add(
                    account,
                    new ServerSockets.Subscription(subjects.get(i), "", Integer.toString(i + 1), 0, 0),
                    internalClientId);
        }
    }

    private void addClients(String account) {
        for (ServerSockets.Client client : status.sockets().clients()) {
            if (client.account().equals(account)) {
                client.subscriptions().forEach(subscription -> add(account, subscription, client.id()));
            }
        }
    }

    private void add(String account, ServerSockets.Subscription subscription, long connectionId) {
        if (testSubject.isEmpty() || Subjects.matches(subscription.subject(), testSubject)) {
            result.add(new ConnectionList.Subscription(
                    account,
                    account,
                    subscription.subject(),
                    subscription.queue(),
                    subscription.sid(),
                    subscription.msgs(),
                    subscription.max(),
                    connectionId));
        }
    }
}
