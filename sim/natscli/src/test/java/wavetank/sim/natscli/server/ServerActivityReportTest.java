package wavetank.sim.natscli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.ApiResponse.Statsz;
import wavetank.core.api.common.Payload;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.ReportContext;
import wavetank.sim.testdata.GoldenFiles;

class ServerActivityReportTest {
    /** Renders the captured STATSZ events of three servers. */
    @Test
    void matchesCapturedOutput() {
        List<Statsz> reports = GoldenFiles.read("reports/server-watch-jetstream.json")
                .lines()
                .map(line -> (Statsz) ResponseReader.read(Payload.of(line)))
                .toList();
        Instant now = Instant.parse("2026-12-17T20:43:18Z");
        assertThat(ServerActivityReport.render(reports, "assets", 0, now, ReportContext.of(CliStyle.MODERN)))
                .isEqualTo(GoldenFiles.read("reports/server-watch-jetstream.txt"));
    }
}
