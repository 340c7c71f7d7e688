package wavetank.sim.natscli.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Page;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.format.AssetMetadata;
import wavetank.sim.natscli.format.Humanize;

/** Implementations of {@code stream find}, {@code stream subjects} and {@code stream gaps}. */
final class StreamSearchActions {
    private static final String ALL_SUBJECTS = ">";

    private StreamSearchActions() {}

    static int find(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        long minApiLevel = args.number("api-level");
        List<StreamInfo> matchingStreams = new StreamQuery(session, api)
                .findMatching().stream()
                        .filter(stream ->
                                AssetMetadata.requiredApiLevel(stream.config().metadata()) >= minApiLevel)
                        .toList();
        if (args.isTrue("names")) {
            List<String> names = matchingStreams.stream()
                    .map(stream -> stream.config().name())
                    .toList();
            session.print(names.isEmpty() ? "\n" : StreamListReport.renderNames(names));
        } else {
            ApiResponse.StreamList list = new ApiResponse.StreamList(
                    new Page(matchingStreams.size(), 0, matchingStreams.size()),
                    matchingStreams,
                    List.of(),
                    new TreeMap<>());
            session.print(StreamListReport.render(list, "", true, session.reportContext()));
        }
        return 0;
    }

    static int subjects(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String filter = args.argument("filter").isEmpty() ? ALL_SUBJECTS : args.argument("filter");
        JsmClient api = session.jetStream();
        String stream = new AssetSelector(session, api, false)
                .selectStream(args.argument("stream"))
                .name();
        SortedMap<String, Long> subjects = api.streamSubjects(stream, filter);
        if (args.isTrue("json")) {
            session.printLine(NatsCliJson.subjects(subjects));
        } else if (subjects.isEmpty()) {
            session.printLine("No subjects found matching " + filter);
        } else {
            List<Map.Entry<String, Long>> sorted = StreamContentsReport.sortSubjects(
                    subjects, List.of("name", "subjects").contains(args.string("sort")), args.isTrue("reverse"));
            session.print(
                    args.isTrue("names")
                            ? StreamContentsReport.renderNames(sorted)
                            : StreamContentsReport.renderSubjects(stream, sorted, session.reportContext()));
        }
        return 0;
    }

    static int gaps(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector.SelectedStream selected =
                new AssetSelector(session, api, false).selectStream(args.argument("stream"));
        String stream = selected.name();
        StreamState state = StreamInfoActions.loadInfo(api, selected, "").state();
        if (state.numDeleted() == 0) {
            session.print((args.isTrue("json") ? "{}\n" : "") + "No deleted messages in " + stream + "\n");
            return 0;
        }
        if (!args.isTrue("force") && !confirmGapScan(session, stream, state)) {
            return 0;
        }
        List<StreamContentsReport.Gap> gaps = new ArrayList<>();
        for (long sequence : api.deletedMessages(stream)) {
            StreamContentsReport.Gap lastGap = gaps.isEmpty() ? null : gaps.get(gaps.size() - 1);
            if (lastGap != null && lastGap.last() == sequence - 1) {
                gaps.set(gaps.size() - 1, new StreamContentsReport.Gap(lastGap.first(), sequence));
            } else {
                gaps.add(new StreamContentsReport.Gap(sequence, sequence));
            }
        }
        session.print(
                args.isTrue("json")
                        ? NatsCliJson.ranges(gaps.stream()
                                        .map(gap -> List.of(gap.first(), gap.last()))
                                        .toList())
                                + "\n"
                        : StreamContentsReport.renderGaps(stream, gaps, session.reportContext()));
        return 0;
    }

    private static boolean confirmGapScan(CliSession session, String stream, StreamState state)
            throws CommandException {
        session.print("WARNING: Detecting gaps in a stream consumes the entire stream and can be resource intensive on"
                + " the Server, Client and Network.\n\n");
        return Confirmations.confirm(
                session,
                "Really detect gaps in stream " + stream + " with " + Humanize.commas(state.messages())
                        + " messages and " + Humanize.bytes(state.bytes()) + " bytes");
    }
}
