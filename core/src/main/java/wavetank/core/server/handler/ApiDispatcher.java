package wavetank.core.server.handler;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.meta.ReassignmentPolicy;
import wavetank.core.meta.StreamPlanner;
import wavetank.core.server.env.ApiCall;
import wavetank.core.server.meta.MetaMembership;
import wavetank.core.server.monitor.ConnectionEvents;
import wavetank.core.server.monitor.MonitorService;
import wavetank.core.server.monitor.ServerReporter;
import wavetank.core.server.monitor.SystemServices;
import wavetank.core.server.replica.DirectGetService;

/** Routes each API request to its handler by subject. */
public final class ApiDispatcher {
    private static final String API_PREFIX = "$JS.API.";
    /** Delay before a request that the meta leader had to defer is dispatched again, in virtual µs. */
    private static final long DEFERRED_RETRY_DELAY = 5 * MILLISECOND;

    private static final String ACCOUNT_PREFIX = "$SYS.REQ.ACCOUNT.";

    private static final String CONNECTIONS = "CONNS";
    private static final List<String> ACCOUNT_SERVICES =
            List.of("SUBSZ", "CONNZ", "LEAFZ", "JSZ", "INFO", "STATZ", CONNECTIONS);

    private final ApiContext api;
    private final StreamApi streams;
    private final ConsumerApi consumers;
    private final ConsumerControlApi consumerControlApi;
    private final SystemApi system;
    private final ConnectionEvents connections;
    private final OperatorApi operatorApi;
    private final StandaloneFilter standalone;
    private final BackupApi backups;
    private final RestoreApi restores;
    private final DirectGetService directGets;

    /** Creates the dispatcher and all request handlers. */
    public ApiDispatcher(
            ApiContext api,
            ReassignmentPolicy policy,
            MetaMembership membership,
            DirectGetService directGets,
            InfoGatherer gatherer,
            ServerReporter reporter,
            MonitorService monitor,
            ConnectionEvents connections) {
        StreamPlanner planner = new StreamPlanner(api.clusterView, policy);
        this.api = api;
        this.streams = new StreamApi(api, planner, membership, gatherer);
        this.consumers = new ConsumerApi(api, gatherer, streams);
        this.consumerControlApi = new ConsumerControlApi(api);
        this.system = new SystemApi(api, membership, reporter, monitor);
        this.connections = connections;
        this.operatorApi = new OperatorApi(api, planner);
        this.standalone = new StandaloneFilter(api);
        this.backups = new BackupApi(api);
        this.restores = new RestoreApi(api, planner);
        this.directGets = directGets;
    }

    /**
     * Handles the request of a mirror or source to create a durable consumer on {@code stream}, from which it copies
     * messages.
     */
    public void onSourcingConsumerRequest(String account, String stream, ConsumerConfig durable) {
        consumers.createSourcingConsumer(account, stream, durable);
    }

    public void dispatch(ApiCall call) {
        String subject = call.subject();
        if (subject.startsWith(SystemServices.SERVER_PREFIX)) {
            if (call.system()) {
                onServerRequest(call, subject.substring(SystemServices.SERVER_PREFIX.length()));
            }
        } else if (subject.startsWith(ACCOUNT_PREFIX)) {
            if (call.system()) {
                onAccountRequest(call, subject.substring(ACCOUNT_PREFIX.length()));
            }
        } else if (subject.startsWith(API_PREFIX) && api.meta.mustDeferPlanning()) {
            api.env.scheduler().schedule(DEFERRED_RETRY_DELAY, () -> dispatch(call));
        } else if (subject.startsWith(API_PREFIX) && api.meta.memberOrNull() != null) {
            onJetStream(call, subject.substring(API_PREFIX.length()));
        }
    }

    /**
     * Returns whether this server subscribes to a {@code $SYS.REQ} subject, regardless of any filter in the request.
     */
    public boolean hasService(String subject) {
        int dot = subject.lastIndexOf('.');
        String service = subject.substring(dot + 1);
        if (subject.startsWith(ACCOUNT_PREFIX)) {
            return dot > ACCOUNT_PREFIX.length() && ACCOUNT_SERVICES.contains(service);
        }
        if (subject.equals(SystemServices.SERVER_PREFIX + "PING")) {
            return true;
        }
        String target = dot > SystemServices.SERVER_PREFIX.length()
                ? subject.substring(SystemServices.SERVER_PREFIX.length(), dot)
                : "";
        return target.equals("PING") && SystemServices.SERVER_ENDPOINTS.contains(service)
                || target.equals(api.spec.id())
                        && (SystemServices.SERVER_ENDPOINTS.contains(service) || service.equals("KICK"));
    }

    private void onAccountRequest(ApiCall call, String suffix) {
        int dot = suffix.lastIndexOf('.');
        String account = suffix.substring(0, Math.max(0, dot));
        if (suffix.endsWith("." + CONNECTIONS)) {
            connections.respondWithConnectionCount(call.reply(), account);
        } else {
            system.handleAccountRequest(call, account);
        }
    }

    private void onServerRequest(ApiCall call, String suffix) {
        String serverId = api.spec.id();
        if (suffix.equals("PING") || suffix.equals("PING.STATSZ") || suffix.equals(serverId + ".STATSZ")) {
            system.statsz(call);
        } else if (suffix.equals("PING.JSZ") || suffix.equals(serverId + ".JSZ")) {
            system.jsz(call);
        } else if (suffix.startsWith("PING.") || suffix.startsWith(serverId + ".")) {
            system.monitor(call);
        }
    }

    private void onJetStream(ApiCall call, String suffix) {
        if (standalone.intercept(call, suffix)) {
            return;
        }
        if (suffix.equals("META.LEADER.STEPDOWN")) {
            system.metaStepDown(call);
        } else if (suffix.equals("SERVER.REMOVE")) {
            system.removeServer(call);
        } else if (suffix.startsWith("ACCOUNT.")) {
            operatorApi.handle(call, stripPrefix(suffix, "ACCOUNT."));
        } else if (suffix.equals("INFO")) {
            system.accountInfo(call);
        } else if (call.system()) {
            system.rejectForSystemAccount(call);
        } else if (suffix.startsWith("DIRECT.GET.")) {
            String[] names = stripPrefix(suffix, "DIRECT.GET.").split("\\.", 2);
            directGets.respond(call, names[0], names.length > 1 ? names[1] : "");
        } else if (suffix.startsWith("STREAM.")) {
            onStream(call, suffix.substring("STREAM.".length()));
        } else if (suffix.startsWith("CONSUMER.")) {
            onConsumer(call, suffix.substring("CONSUMER.".length()));
        }
    }

    /** Dispatches a stream request. A subject with extra tokens after the stream name gets no response. */
    private void onStream(ApiCall call, String suffix) {
        int dot = suffix.lastIndexOf('.');
        String stream = suffix.substring(dot + 1);
        switch (suffix.substring(0, Math.max(0, dot))) {
            case "" -> onStreamListing(call, suffix);
            case "CREATE" -> streams.create(call, stream);
            case "UPDATE" -> streams.update(call, stream);
            case "DELETE" -> streams.delete(call, stream);
            case "INFO" -> streams.info(call, stream);
            case "PURGE" -> streams.purge(call, stream);
            case "MSG.GET" -> streams.getMessage(call, stream);
            case "MSG.DELETE" -> streams.deleteMessage(call, stream);
            case "PEER.REMOVE" -> streams.removePeer(call, stream);
            case "LEADER.STEPDOWN" -> streams.stepDown(call, stream);
            case "SNAPSHOT" -> backups.backUp(call, stream);
            case "RESTORE" -> restores.restore(call, stream);
            default -> {}
        }
    }

    private void onStreamListing(ApiCall call, String suffix) {
        if (suffix.equals("NAMES")) {
            streams.names(call);
        } else if (suffix.equals("LIST")) {
            streams.list(call);
        }
    }

    /** Dispatches a consumer request. Only a create subject may have tokens after the stream and consumer names. */
    private void onConsumer(ApiCall call, String suffix) {
        int dot = suffix.lastIndexOf('.');
        int previousDot = suffix.lastIndexOf('.', dot - 1);
        if (suffix.startsWith("CREATE.")) {
            consumers.create(call, ConsumerCreateSubject.parse(stripPrefix(suffix, "CREATE.")));
        } else if (suffix.startsWith("NAMES.") && previousDot < 0) {
            consumers.names(call, stripPrefix(suffix, "NAMES."));
        } else if (suffix.startsWith("LIST.") && previousDot < 0) {
            consumers.list(call, stripPrefix(suffix, "LIST."));
        } else if (previousDot > 0) {
            onConsumer(
                    call,
                    suffix.substring(0, previousDot),
                    suffix.substring(previousDot + 1, dot),
                    suffix.substring(dot + 1));
        }
    }

    private void onConsumer(ApiCall call, String operation, String stream, String consumer) {
        switch (operation) {
            case "MSG.NEXT" -> consumers.pullMessages(call, stream, consumer);
            case "DURABLE.CREATE" -> consumers.create(call, new ConsumerCreateSubject(true, stream, consumer, ""));
            case "DELETE" -> consumers.delete(call, stream, consumer);
            case "INFO" -> consumers.info(call, stream, consumer);
            case "PAUSE" -> consumerControlApi.pause(call, stream, consumer);
            case "UNPIN" -> consumerControlApi.unpin(call, stream, consumer);
            case "RESET" -> consumerControlApi.reset(call, stream, consumer);
            case "LEADER.STEPDOWN" -> consumers.stepDown(call, stream, consumer);
            default -> {}
        }
    }

    private static String stripPrefix(String text, String prefix) {
        return text.substring(prefix.length());
    }
}
