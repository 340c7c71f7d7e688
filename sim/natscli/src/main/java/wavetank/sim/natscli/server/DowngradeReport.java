package wavetank.sim.natscli.server;

import java.util.List;
import wavetank.sim.json.natscli.ReportJson.Asset;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.natscli.format.TextTable;

/**
 * Output of {@code server report downgrade}: the streams and consumers that need a higher API level than the target.
 */
final class DowngradeReport {
    private DowngradeReport() {}

    /**
     * Renders a stream table and a consumer table, each followed by a blank line, or a notice that all assets are
     * compatible.
     */
    static String render(List<Asset> streams, List<Asset> consumers, ReportContext context) {
        if (streams.isEmpty() && consumers.isEmpty()) {
            return "All assets are compatible with the specified API level.\n";
        }
        TextTable streamTable = TextTable.titled("Assets: Streams").header("Account", "Stream", "Required API level");
        streams.forEach(asset -> streamTable.row(asset.account(), asset.stream(), asset.level()));
        TextTable consumerTable =
                TextTable.titled("Assets: Consumers").header("Account", "Stream", "Consumer", "Required API level");
        consumers.forEach(asset -> consumerTable.row(asset.account(), asset.stream(), asset.consumer(), asset.level()));
        return (streams.isEmpty() ? "" : streamTable.render(context) + "\n")
                + (consumers.isEmpty() ? "" : consumerTable.render(context) + "\n");
    }
}
