package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.JszOptions;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.json.natscli.ReportJson;
import wavetank.sim.json.natscli.ReportJson.Asset;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.SystemClient;
import wavetank.sim.natscli.format.AssetMetadata;

/**
 * Implementation of {@code server report downgrade}: scans all servers for streams and consumers that need a higher API
 * level than the target.
 */
final class DowngradeReportAction {
    private static final JszOptions ALL_DETAILS =
            new JszOptions("", true, true, true, false, true, false, 0, 1_024, false, false);

    private final long targetLevel;
    private final boolean includeDependentConsumers;
    private final List<Asset> streams = new ArrayList<>();
    private final List<Asset> consumers = new ArrayList<>();

    private DowngradeReportAction(long targetLevel, boolean includeDependentConsumers) {
        this.targetLevel = targetLevel;
        this.includeDependentConsumers = includeDependentConsumers;
    }

    static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("downgrade", "List assets incompatible with the specified API level")
                .arguments(PositionalArgument.of(
                                ValueType.UINT32, "api", "Target API level to check compatibility against")
                        .asRequired())
                .flags(
                        CliFlag.bool("json", "Output the downgrade report in JSON format"),
                        CliFlag.bool(
                                "all",
                                "Include consumers whose associated streams are incompatible with the selected API"
                                        + " level"))
                .action(DowngradeReportAction::run);
    }

    private static int run(CliSession session) throws CommandException {
        boolean json = session.args().isTrue("json");
        session.connection();
        if (!json) {
            session.printLine("Obtaining JetStream Asset information");
        }
        SystemClient api = new SystemClient(session);
        int serverCount = api.activeServers();
        if (serverCount == 0) {
            throw CommandException.of("failed to find any active servers before timeout expired");
        }
        DowngradeReportAction report = new DowngradeReportAction(
                session.args().numberArgument("api"), session.args().isTrue("all"));
        report.collectAssets(SystemClient.parseJsz(api.jsz(ALL_DETAILS, EventFilter.ALL, serverCount)));
        if (json) {
            session.printLine(ReportJson.formatAssets(report.streams, report.consumers));
        } else {
            session.print(DowngradeReport.render(report.streams, report.consumers, session.reportContext()));
        }
        return 0;
    }

    /** Visits each stream once, ordered by account and name. */
    private void collectAssets(List<ApiResponse.Jsz> responses) {
        SortedMap<String, SortedMap<String, StreamDetail>> accounts = new TreeMap<>();
        for (ApiResponse.Jsz response : responses) {
            for (AccountDetail account : response.data().accountDetails()) {
                Map<String, StreamDetail> streamsByName =
                        accounts.computeIfAbsent(account.name(), name -> new TreeMap<>());
                List<StreamDetail> accountStreams = account.streams();
                if (accountStreams != null) {
                    accountStreams.forEach(stream -> streamsByName.putIfAbsent(stream.name(), stream));
                }
            }
        }
        accounts.forEach(
                (account, accountStreams) -> accountStreams.values().forEach(stream -> collectStream(account, stream)));
    }

    private void collectStream(String account, StreamDetail stream) {
        StreamConfig config = stream.config();
        int streamLevel = config == null ? 0 : AssetMetadata.requiredApiLevel(config.metadata());
        if (streamLevel > targetLevel) {
            streams.add(new Asset(account, stream.name(), "", streamLevel));
        }
        boolean includeAllConsumers = includeDependentConsumers && streamLevel > targetLevel;
        SortedMap<String, ConsumerInfo> byName = new TreeMap<>();
        List<ConsumerInfo> reportedConsumers = stream.consumers();
        if (reportedConsumers != null) {
            reportedConsumers.forEach(info -> byName.put(info.name(), info));
        }
        byName.forEach((name, consumer) -> {
            int consumerLevel = AssetMetadata.requiredApiLevel(consumer.config().metadata());
            if (consumerLevel > targetLevel || includeAllConsumers) {
                consumers.add(
                        new Asset(account, stream.name() + (includeAllConsumers ? "*" : ""), name, consumerLevel));
            }
        });
    }
}
