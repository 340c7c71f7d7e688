package wavetank.sim.natscli.server;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.sim.natscli.format.ApiValueFormatter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.PeerListFormatter;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/** The {@code RAFT Meta Group Information} table, which shows the meta leader's view of the group. */
final class MetaGroupTable {
    private MetaGroupTable() {}

    /**
     * Renders the table, ending with a newline.
     *
     * @param reply the meta leader's response
     */
    static String render(ApiResponse.Jsz reply, MetaClusterInfo meta, boolean compact, ReportContext context) {
        CliStyle style = context.style();
        List<PeerInfo> peers = peers(reply, meta);
        List<String> names = new ArrayList<>();
        for (PeerInfo peer : peers) {
            names.add(peer.name());
        }
        if (compact && !style.isAscii()) {
            names = PeerListFormatter.compact(names);
        }
        TextTable table = TextTable.titled(title(reply, style)).header(header(style));
        for (int i = 0; i < peers.size(); i++) {
            PeerInfo peer = peers.get(i);
            String leader = ApiValueFormatter.yesOrEmpty(peer.name().equals(meta.leader()));
            String current = Boolean.toString(peer.current());
            String active = Humanize.duration(style, peer.activeNanos());
            String lag = Humanize.commas(peer.lag());
            if (style.isAscii()) {
                table.row(names.get(i), leader, current, formatOnline(peer, context), active, lag);
            } else {
                table.row(names.get(i), peer.peer(), leader, current, formatOnline(peer, context), active, lag);
            }
        }
        return table.render(context);
    }

    /** Returns the replicas and the leader, sorted by name. */
    private static List<PeerInfo> peers(ApiResponse.Jsz reply, MetaClusterInfo meta) {
        List<PeerInfo> peers = new ArrayList<>(meta.replicas() == null ? List.of() : meta.replicas());
        peers.add(new PeerInfo(reply.server().name(), true, false, 0, 0, meta.peer()));
        peers.sort(PeerInfo::compareByName);
        return peers;
    }

    private static String title(ApiResponse.Jsz reply, CliStyle style) {
        return style.isModern()
                ? "RAFT Meta Group Information - Lead cluster: "
                        + reply.server().cluster()
                : "RAFT Meta Group Information";
    }

    private static List<String> header(CliStyle style) {
        return switch (style) {
            case DOCS -> List.of("Name", "Leader", "Current", "Offline", "Active", "Lag");
            case CLASSIC -> List.of("Name", "Leader", "Current", "Online", "Active", "Lag");
            case CLASSIC_UTF8 -> List.of("Name", "ID", "Leader", "Current", "Online", "Active", "Lag");
            case MODERN -> List.of("Connection Name", "ID", "Leader", "Current", "Online", "Active", "Lag");
        };
    }

    /**
     * Formats the Online column, which is Offline in the {@code docs} style. With color enabled, {@code false} is bold.
     */
    private static String formatOnline(PeerInfo peer, ReportContext context) {
        if (context.style() == CliStyle.DOCS) {
            return Boolean.toString(peer.offline());
        }
        if (!peer.offline()) {
            return "true";
        }
        return context.color() ? "\u001b[1mfalse\u001b[" + (context.style().isModern() ? "22m" : "0m") : "false";
    }
}
