package wavetank.sim.harness.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.kernel.Micros;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.harness.fault.StepDownRequester;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.topology.AccountSpec;

/** Executes {@link ClientAction}s through the JetStream API. Virtual time advances while an action waits. */
public final class ClientActionExecutor {
    /** Time limit for the election that follows the creation of a group or a step-down. */
    private static final long LEADER_TIMEOUT = 30 * Micros.SECOND;

    private final RunContext context;
    private final ClusterInspector inspector;
    private final SelectorResolver selectors;
    private final RequestClient client;
    private final MessageClient messages;
    private final List<SimServer> removalRequests = new ArrayList<>();

    public ClientActionExecutor(RunContext context, SelectorResolver selectors) {
        this.context = context;
        this.inspector = context.inspector();
        this.selectors = selectors;
        this.client = new RequestClient(context);
        this.messages = new MessageClient(context, client);
    }

    /**
     * Executes the action and returns its outcome.
     *
     * @throws NotApplicableException if the request cannot be built; nothing has been sent in that case
     */
    public ActionOutcome execute(ClientAction action) throws NotApplicableException {
        if (action instanceof ClientAction.Publish publish) {
            return messages.publish(publish);
        } else if (action instanceof ClientAction.Request request) {
            return client.request(request);
        } else if (action instanceof ClientAction.AddStream add) {
            return addStream(add);
        } else if (action instanceof ClientAction.UpdateStream update) {
            return updateStream(update.account(), update.config());
        } else if (action instanceof ClientAction.RemoveServer remove) {
            return removeServer(resolveOne(remove.server(), action));
        } else if (action instanceof ClientAction.TransferLeadership transfer) {
            return transferLeadership(transfer);
        } else if (action instanceof ClientAction.OnConsumer onConsumer) {
            return executeOnConsumer(onConsumer);
        }
        return executeOnStream((ClientAction.OnStream) action);
    }

    private ActionOutcome executeOnStream(ClientAction.OnStream action) throws NotApplicableException {
        String account = inspector.account(action.stream());
        String name = GroupRef.streamName(action.stream());
        if (action instanceof ClientAction.PurgeStream purge) {
            return call(account, "STREAM.PURGE." + name, new ApiRequest.StreamPurge(0, purge.filter(), purge.keep()));
        } else if (action instanceof ClientAction.DeleteMessage delete) {
            return call(account, "STREAM.MSG.DELETE." + name, new ApiRequest.MessageDelete(delete.sequence(), true));
        } else if (action instanceof ClientAction.ScaleStream scale) {
            StreamAssignment stream = inspector.stream(scale.stream())
                    .orElseThrow(() -> new NotApplicableException(
                            "cannot " + scale.text() + ": no running server knows the stream"));
            return updateStream(
                    account,
                    stream.config().toBuilder().numReplicas(scale.replicas()).build());
        } else if (action instanceof ClientAction.MoveStream move) {
            return call(
                    AccountSpec.SYSTEM,
                    "ACCOUNT.STREAM.MOVE." + account + "." + name,
                    new ApiRequest.StreamMove(
                            move.from().orElse(""), move.cluster().orElse(""), "", move.tags()));
        } else if (action instanceof ClientAction.RemovePeer remove) {
            SimServer peer = resolveOne(remove.server(), action);
            return thenAwaitRemoval(
                    call(account, "STREAM.PEER.REMOVE." + name, new ApiRequest.PeerRemove(peer.name())),
                    new GroupRef.Stream(remove.stream()),
                    peer);
        }
        assert action instanceof ClientAction.DeleteStream : action;
        return call(account, "STREAM.DELETE." + name, new ApiRequest.Empty());
    }

    private ActionOutcome executeOnConsumer(ClientAction.OnConsumer action) throws NotApplicableException {
        if (action instanceof ClientAction.Fetch fetch) {
            return messages.fetch(fetch);
        } else if (action instanceof ClientAction.Ack ack) {
            return messages.acknowledge(ack);
        }
        String account = inspector.account(action.stream());
        String stream = GroupRef.streamName(action.stream());
        String path = stream + "." + action.consumer();
        if (action instanceof ClientAction.AddConsumer add) {
            ApiRequest create = new ApiRequest.ConsumerCreate(stream, add.config(), "create", false);
            return thenAwaitLeader(call(account, "CONSUMER.CREATE." + path, create), add.group(), -1);
        } else if (action instanceof ClientAction.UpdateConsumer update) {
            ApiRequest request = new ApiRequest.ConsumerCreate(stream, update.config(), "update", false);
            return call(account, "CONSUMER.CREATE." + path, request);
        }
        assert action instanceof ClientAction.DeleteConsumer : action;
        return call(account, "CONSUMER.DELETE." + path, new ApiRequest.Empty());
    }

    private ActionOutcome addStream(ClientAction.AddStream add) {
        String name = add.config().name();
        inspector.declare(add.account(), name);
        return thenAwaitLeader(
                call(add.account(), "STREAM.CREATE." + name, new ApiRequest.StreamCreate(add.config(), false)),
                new GroupRef.Stream(inspector.reference(add.account(), name)),
                -1);
    }

    private ActionOutcome updateStream(String account, StreamConfig config) {
        return call(account, "STREAM.UPDATE." + config.name(), new ApiRequest.StreamUpdate(config, false));
    }

    /** Returns the servers whose removal from the meta group was requested, whether or not it succeeded. */
    public List<SimServer> removalRequests() {
        return List.copyOf(removalRequests);
    }

    private ActionOutcome removeServer(SimServer server) {
        removalRequests.add(server);
        return call(AccountSpec.SYSTEM, "SERVER.REMOVE", new ApiRequest.ServerRemove(server.name(), ""));
    }

    private ActionOutcome transferLeadership(ClientAction.TransferLeadership transfer) {
        GroupRef group = transfer.group();
        RaftView leader = inspector.leaderView(group);
        long term = leader == null ? -1 : leader.term();
        ApiRequest request = new ApiRequest.StepDown(
                new Placement("", List.of(), transfer.to().orElse("")));
        ActionOutcome outcome =
                send(inspector.account(group), StepDownRequester.subject(group), RequestWriter.write(request));
        return thenAwaitLeader(outcome, group, term);
    }

    /** After a successful request, waits for a leader that can commit in a term after {@code previousTerm}. */
    private ActionOutcome thenAwaitLeader(ActionOutcome outcome, GroupRef group, long previousTerm) {
        if (outcome instanceof ActionOutcome.Failure
                || context.awaitChange(() -> hasLeaderAfter(group, previousTerm), LEADER_TIMEOUT)) {
            return outcome;
        }
        return new ActionOutcome.TimedOut(
                group.text() + " elected no leader within " + DurationFormat.format(LEADER_TIMEOUT));
    }

    private boolean hasLeaderAfter(GroupRef group, long previousTerm) {
        Optional<SimServer> leader = inspector.committingLeader(group);
        RaftView view = leader.isEmpty() ? null : inspector.view(leader.get(), group);
        return leader.isPresent() && (view == null || view.term() > previousTerm);
    }

    /** After a successful request, waits for the new assignment, because the server responds before it commits. */
    private ActionOutcome thenAwaitRemoval(ActionOutcome outcome, GroupRef group, SimServer peer) {
        if (outcome instanceof ActionOutcome.Failure
                || context.awaitChange(
                        () -> !inspector.peers(group).contains(peer), ClientAction.DEFAULT_TIMEOUT_MICROS)) {
            return outcome;
        }
        return new ActionOutcome.TimedOut("the removal was accepted, but not committed within "
                + DurationFormat.format(ClientAction.DEFAULT_TIMEOUT_MICROS));
    }

    private SimServer resolveOne(ServerSelector selector, ClientAction action) throws NotApplicableException {
        List<SimServer> servers = selectors.resolve(selector);
        if (servers.size() != 1) {
            throw new NotApplicableException("cannot " + action.kind() + ": " + selector.text() + " matches "
                    + (servers.isEmpty() ? "no server" : "more than one server"));
        }
        selectors.recordTargets(servers);
        return servers.get(0);
    }

    private ActionOutcome call(String account, String endpoint, ApiRequest body) {
        return send(account, "$JS.API." + endpoint, RequestWriter.write(body));
    }

    private ActionOutcome send(String account, String subject, Payload body) {
        return client.request(new ClientAction.Request(
                account, subject, Headers.NONE, body, Optional.empty(), ClientAction.DEFAULT_TIMEOUT_MICROS));
    }
}
