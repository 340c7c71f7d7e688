package wavetank.core.server.monitor;

import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.monitor.AccountReport;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.core.server.env.AccountConfig;

/** The monitoring endpoints of a server. They serve both system account requests and the HTTP monitoring port. */
public final class MonitorService {
    /** The data of an endpoint, or an error. */
    public sealed interface MonitorResult {
        record Success(MonitorData data) implements MonitorResult {}

        /** An error with an HTTP status code. */
        record Failure(int code, String description) implements MonitorResult {}
    }

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int INTERNAL_ERROR = 500;

    private final ServerStatus status;
    private final ServerReporter reporter;
    private final HealthzHandler healthzHandler;
    private final RaftzHandler raftzHandler;
    private final VarzHandler varzHandler;
    private final ConnzHandler connzHandler;
    private final RouteGatewayHandler routesAndGateways;
    private final AccountzHandler accountzHandler;

    public MonitorService(ServerStatus status, ServerReporter reporter) {
        this.status = status;
        this.reporter = reporter;
        this.healthzHandler = new HealthzHandler(status);
        this.raftzHandler = new RaftzHandler(status);
        this.varzHandler = new VarzHandler(status, reporter);
        this.connzHandler = new ConnzHandler(status);
        this.routesAndGateways = new RouteGatewayHandler(status);
        this.accountzHandler = new AccountzHandler(status);
    }

    /**
     * Handles a request to the HTTP monitoring port, which stays available in lame-duck mode (NATS
     * {@code lameDuckMode}).
     */
    public ApiResponse handleHttp(ApiRequest request) {
        if (request instanceof ApiRequest.Jsz jsz) {
            JetStreamInfo info = reporter.jetStream(jsz.options());
            return info == null
                    ? errorResponse(BAD_REQUEST, "filtered response: not leader")
                    : new ApiResponse.Jsz(reporter.nextServerInfo(), info);
        }
        boolean isRaftz = request instanceof ApiRequest.Monitor monitorRequest
                && monitorRequest.options() instanceof MonitorOptions.Raftz;
        if (isRaftz && !status.spec().isClustered()) {
            return errorResponse(NOT_FOUND, "No Raft nodes registered");
        }
        MonitorResult result = request instanceof ApiRequest.Monitor monitor
                ? query(monitor.options())
                : new MonitorResult.Failure(BAD_REQUEST, "no such page");
        return result instanceof MonitorResult.Failure failure
                ? errorResponse(failure.code(), failure.description())
                : new ApiResponse.Monitor(reporter.nextServerInfo(), ((MonitorResult.Success) result).data());
    }

    private ApiResponse errorResponse(int code, String description) {
        return new ApiResponse.SystemError(reporter.nextServerInfo(), true, code, description);
    }

    /** Returns the VARZ data. Unlike a request, this has no side effects on the server. */
    public ServerVariables variables() {
        return varzHandler.variables();
    }

    /** Queries the endpoint that the type of {@code options} selects. */
    public MonitorResult query(MonitorOptions options) {
        if (options instanceof MonitorOptions.Healthz healthz) {
            return new MonitorResult.Success(healthzHandler.check(healthz));
        }
        if (options instanceof MonitorOptions.Raftz raftz) {
            return new MonitorResult.Success(raftzHandler.groups(raftz));
        }
        if (options instanceof MonitorOptions.Varz) {
            return new MonitorResult.Success(varzHandler.variables());
        }
        if (options instanceof MonitorOptions.Connz connz) {
            String error = connzHandler.validate(connz);
            return error == null ? new MonitorResult.Success(connzHandler.connections(connz)) : failed(error);
        }
        if (options instanceof MonitorOptions.Routez) {
            return new MonitorResult.Success(routesAndGateways.routes());
        }
        if (options instanceof MonitorOptions.Gatewayz gatewayz) {
            return new MonitorResult.Success(routesAndGateways.gateways(gatewayz));
        }
        return queryOther(options);
    }

    private MonitorResult queryOther(MonitorOptions options) {
        if (options instanceof MonitorOptions.Accountz accountz) {
            AccountReport report = accountz.account().isEmpty()
                    ? accountzHandler.listAccounts()
                    : accountzHandler.account(accountz.account());
            return report == null
                    ? failed("Account " + accountz.account() + " does not exist")
                    : new MonitorResult.Success(report);
        }
        if (options instanceof MonitorOptions.Subsz subsz) {
            return new MonitorResult.Success(accountzHandler.subscriptions(subsz));
        }
        if (options instanceof MonitorOptions.Accstatz accstatz) {
            return new MonitorResult.Success(accountzHandler.stats(accstatz));
        }
        if (options instanceof MonitorOptions.Leafz) {
            return new MonitorResult.Success(
                    new MonitorData.LeafNodes(status.spec().id(), status.wallTime()));
        }
        if (options instanceof MonitorOptions.Ipqueuesz queues) {
            return new MonitorResult.Success(queues(queues));
        }
        if (options instanceof MonitorOptions.Kick kick) {
            return status.sockets().kick(kick.cid())
                    ? new MonitorResult.Success(new MonitorData.NoData())
                    : failed("no such client or leafnode id");
        }
        if (options instanceof MonitorOptions.Idz) {
            return new MonitorResult.Success(new MonitorData.Identity(
                    status.spec().name(), status.spec().host(), status.spec().id()));
        }
        return failed("process profiling data is not simulated");
    }

    private static MonitorResult failed(String description) {
        return new MonitorResult.Failure(INTERNAL_ERROR, description);
    }

    /** Returns the data for {@code $SYS.REQ.ACCOUNT.<account>.JSZ}. */
    public MonitorResult accountJsz(String account, JszOptions options) {
        AccountConfig config = status.accounts().get(account);
        if (status.metaNode() == null) {
            return failed("jetstream not enabled");
        }
        if (!accountzHandler.hasAccount(account)) {
            return failed("account \"" + account + "\" not found");
        }
        return config != null && config.jetStream()
                ? new MonitorResult.Success(new MonitorData.JetStreamAccount(reporter.account(config, options)))
                : failed("account \"" + account + "\" not jetstream enabled");
    }

    /** Returns the data for {@code $SYS.REQ.ACCOUNT.<account>.INFO}. */
    public MonitorResult accountInfo(String account) {
        AccountReport.Detail detail = accountzHandler.detail(account);
        return detail == null ? failed("Account " + account + " does not exist") : new MonitorResult.Success(detail);
    }

    /** Returns the server's internal queues, which are always empty in the simulation. */
    private static MonitorData.Queues queues(MonitorOptions.Ipqueuesz options) {
        SortedMap<String, MonitorData.Queue> queues = new TreeMap<>();
        String[] names = {
            "JetStream API info queue",
            "JetStream API queue",
            "SendQ",
            "System recvQ",
            "System recvQ Pings",
            "System sendQ"
        };
        for (String name : names) {
            if (options.all() && name.contains(options.filter())) {
                queues.put(name, new MonitorData.Queue(0, 0));
            }
        }
        return new MonitorData.Queues(queues);
    }
}
