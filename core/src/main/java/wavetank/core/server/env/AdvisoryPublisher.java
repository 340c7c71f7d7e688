package wavetank.core.server.env;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.NameHash;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.kernel.WallClock;

/**
 * Publishes this server's advisories (NATS {@code jetstream_events.go}). An advisory is built only if its subject has a
 * subscriber. Advisory ids are derived from a dedicated counter, so subscribing does not change any other random value
 * in a run.
 */
public final class AdvisoryPublisher {

    /** Key that separates advisory ids from the other ids drawn from the same random stream. */
    private static final int ID_RANDOM_KEY = 7;

    private final ServerSpec spec;
    private final ServerRuntime runtime;
    private final WallClock clock;
    private final RandomSource random;

    /** Counter for ids. It starts at the current virtual time, so a restarted process does not repeat earlier ids. */
    private long idCounter;

    public AdvisoryPublisher(ServerSpec spec, ServerRuntime runtime, WallClock clock, RandomSource random) {
        this.spec = spec;
        this.runtime = runtime;
        this.clock = clock;
        this.random = random;
        this.idCounter = runtime.now();
    }

    /**
     * Returns an outbox that delegates to the runtime and also publishes an audit advisory for each audited response.
     */
    public Outbox auditingOutbox() {
        return new Outbox() {
            @Override
            public void reply(Inbox to, ApiResponse response) {
                runtime.reply(to, response);
                AuditedRequest request = to.audit();
                if (request != null) {
                    audit(request, response);
                }
            }

            @Override
            public boolean deliver(Inbox to, Delivery delivery) {
                return runtime.deliver(to, delivery);
            }

            @Override
            public Inbox inbox(String account, String subject) {
                return runtime.inbox(account, subject);
            }

            @Override
            public boolean hasExactInterest(Interest subscription) {
                return runtime.hasExactInterest(subscription);
            }

            @Override
            public void publish(String account, String subject, Headers headers, Payload payload) {
                runtime.publish(account, subject, headers, payload);
            }

            @Override
            public void addInterestListener(Interest subscription, Runnable listener) {
                runtime.addInterestListener(subscription, listener);
            }

            @Override
            public void removeInterestListener(Interest subscription, Runnable listener) {
                runtime.removeInterestListener(subscription, listener);
            }

            @Override
            public boolean hasInterest(String account, String subject) {
                return runtime.hasInterest(account, subject);
            }

            @Override
            public boolean hasGateways() {
                return runtime.hasGateways();
            }

            @Override
            public boolean isConnected(Inbox to) {
                return runtime.isConnected(to);
            }

            @Override
            public void publish(String account, Advisory.Event event) {
                runtime.publish(account, event);
            }
        };
    }

    private void audit(AuditedRequest request, ApiResponse response) {
        publish(request.client().account(), new Advisory.ApiAudit(spec.name(), request, response, spec.domain()));
    }

    public void domainLeaderElected(String leader, Supplier<List<PeerInfo>> replicas) {
        Advisory.DomainLeaderElected advisoryWithoutReplicas =
                new Advisory.DomainLeaderElected(leader, List.of(), spec.cluster(), spec.domain());
        if (runtime.observesAdvisories()
                || runtime.hasInterest(AccountConfig.SYSTEM_ACCOUNT, advisoryWithoutReplicas.subject())) {
            publish(
                    AccountConfig.SYSTEM_ACCOUNT,
                    new Advisory.DomainLeaderElected(leader, replicas.get(), spec.cluster(), spec.domain()));
        }
    }

    public void streamLeaderElected(String account, String stream, Supplier<List<PeerInfo>> replicas) {
        publishToBothAccounts(
                account,
                replicas,
                reportedAccount -> peers ->
                        new Advisory.StreamLeaderElected(reportedAccount, stream, spec.name(), peers, spec.domain()));
    }

    public void streamQuorumLost(String account, String stream, Supplier<List<PeerInfo>> replicas) {
        publishToBothAccounts(
                account,
                replicas,
                reportedAccount ->
                        peers -> new Advisory.StreamQuorumLost(reportedAccount, stream, peers, spec.domain()));
    }

    public void batchAbandoned(String account, String stream, String batch, String reason) {
        publishToBothAccounts(
                account,
                List::of,
                reportedAccount ->
                        peers -> new Advisory.BatchAbandoned(reportedAccount, stream, spec.domain(), batch, reason));
    }

    public void consumerLeaderElected(
            String account, String stream, String consumer, Supplier<List<PeerInfo>> replicas) {
        publishToBothAccounts(
                account,
                replicas,
                reportedAccount -> peers -> new Advisory.ConsumerLeaderElected(
                        reportedAccount, stream, consumer, spec.name(), peers, spec.domain()));
    }

    public void consumerQuorumLost(String account, String stream, String consumer, Supplier<List<PeerInfo>> replicas) {
        publishToBothAccounts(
                account,
                replicas,
                reportedAccount -> peers ->
                        new Advisory.ConsumerQuorumLost(reportedAccount, stream, consumer, peers, spec.domain()));
    }

    public void streamAction(String account, String stream, Advisory.ActionType action) {
        publish(account, new Advisory.StreamAction(stream, action, spec.domain()));
    }

    public void consumerAction(String account, String stream, String consumer, Advisory.ActionType action) {
        publish(account, new Advisory.ConsumerAction(stream, consumer, action, spec.domain()));
    }

    public void serverRemoved() {
        publish(
                AccountConfig.SYSTEM_ACCOUNT,
                new Advisory.ServerRemoved(spec.name(), spec.id(), spec.cluster(), spec.domain()));
    }

    public void outOfStorage(String stream) {
        publish(
                AccountConfig.SYSTEM_ACCOUNT,
                new Advisory.ServerOutOfSpace(spec.name(), spec.id(), stream, spec.cluster(), spec.domain()));
    }

    /** Publishes an advisory in an account if the subject has a subscriber there. */
    public void publish(String account, Advisory advisory) {
        if (runtime.observesAdvisories() && advisory.subject().startsWith("$JS.EVENT.")) {
            runtime.observe(account, advisory);
        }
        if (runtime.hasInterest(account, advisory.subject())) {
            runtime.publish(account, toEvent(advisory));
        }
    }

    /** Wraps an advisory with a new id and the current time. */
    public Advisory.Event toEvent(Advisory advisory) {
        return toEvent(nextId(), advisory);
    }

    /**
     * Publishes an advisory with the same id in the account that owns the stream or consumer and in the system account.
     * Only the copy in the system account names the owning account.
     */
    private void publishToBothAccounts(
            String account,
            Supplier<List<PeerInfo>> replicas,
            Function<String, Function<List<PeerInfo>, Advisory>> factory) {
        if (runtime.observesAdvisories()) {
            runtime.observe(account, factory.apply(account).apply(replicas.get()));
        }
        String subject = factory.apply("").apply(List.of()).subject();
        boolean systemHasInterest = runtime.hasInterest(AccountConfig.SYSTEM_ACCOUNT, subject);
        boolean ownerHasInterest = runtime.hasInterest(account, subject);
        if (!systemHasInterest && !ownerHasInterest) {
            return;
        }
        String id = nextId();
        List<PeerInfo> peers = replicas.get();
        if (systemHasInterest) {
            runtime.publish(
                    AccountConfig.SYSTEM_ACCOUNT,
                    toEvent(id, factory.apply(account).apply(peers)));
        }
        if (ownerHasInterest) {
            runtime.publish(account, toEvent(id, factory.apply("").apply(peers)));
        }
    }

    private Advisory.Event toEvent(String id, Advisory advisory) {
        return new Advisory.Event(id, clock.at(runtime.now()), advisory);
    }

    /** Returns a new id of 22 letters and digits, the format of a NATS NUID. */
    public String nextId() {
        idCounter++;
        return idPart(10, 0) + idPart(10, 1) + idPart(2, 2);
    }

    private String idPart(int length, int partIndex) {
        return NameHash.fromRandomBits(
                random.bits(RandomStream.IDS, spec.index(), idCounter, ID_RANDOM_KEY + partIndex), length);
    }
}
