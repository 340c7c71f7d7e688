package wavetank.sim.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that invalid or corrupt capture files produce a clear error message and no other exception. */
final class InvalidImportTest {
    private static void assertRejected(CaptureFile file, String message) {
        assertThatThrownBy(() -> CaptureFixtures.importFiles(file))
                .isInstanceOf(CaptureException.class)
                .hasMessageStartingWith(file.name() + ": ")
                .hasMessageContaining(message)
                .hasMessageNotContaining("[Source: ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | not a capture: expected a 'nats audit gather' archive or",
                "servers: 3 | not a capture: expected a",
                "{\"a\": 1} | unrecognized JSON object: expected the field 'server'",
                "[1] | expected a server response (a JSON object)",
                "{\"server\": {\"name\": \"a\"}, \"server\": {}} | line 1, column ",
                "{\"server\": {\"name\": \"a\"}, \"data\": {\"server_id\": | line 1, column ",
                "[{\"server\": {\"name\": \"a\"}} | line 1, column ",
                "{\"server_id\": \"N\", \"ha_assets\": 0} | /jsz does not include the server name: also pass the /varz of the same server",
                "{\"server_id\": \"N\", \"version\": \"2.14.5\", \"uptime\": \"1s\"} | no JetStream data found",
            })
    void rejectsFileThatIsNotACapture(String text, String message) {
        assertRejected(CaptureFixtures.json(text), message);
    }

    @Test
    void rejectsReportWithoutStreamDetails() {
        assertRejected(
                CaptureFixtures.json(
                        "{\"server\": {\"name\": \"a\"}, \"data\": {\"server_id\": \"N\", \"ha_assets\": 0, \"streams\": 4}}"),
                "--all");
    }

    @Test
    void rejectsZipThatIsNotAnAuditArchive() {
        assertRejected(
                CaptureFixtures.file("a.zip", CaptureFixtures.zip(Map.of("a", "b"))),
                "ZIP file has no capture/misc/manifest.json");
        assertRejected(
                CaptureFixtures.file("a.zip", CaptureFixtures.zip(Map.of("capture/misc/manifest.json", "[]"))),
                "capture/misc/manifest.json: not a JSON object");
        String manifest = "{\"b.json\": [{\"Name\": \"artifact_type\", \"Value\": \"variables\"}]}";
        assertRejected(
                CaptureFixtures.file("a.zip", CaptureFixtures.zip(Map.of("capture/misc/manifest.json", manifest))),
                "b.json is listed in the manifest but missing from the archive");
    }

    @Test
    void rejectsMalformedPseudonymList() {
        assertThatThrownBy(() -> ScenarioImporter.importAnonymized(
                        List.of(CaptureFixtures.file("later.ndjson")), List.of("server = e1")))
                .isInstanceOf(CaptureException.class)
                .hasMessageStartingWith("invalid line in the names file: 'server = e1'");
    }

    private static void assertImportedOrRejected(byte[] bytes) {
        try {
            String text = CaptureFixtures.importFiles(CaptureFixtures.file("x", bytes))
                    .text();
            assertThat(ScenarioReader.read("x.yaml", text).topology().servers()).isNotEmpty();
        } catch (CaptureException e) {
            assertThat(e).hasMessageStartingWith("x: ");
        }
    }

    @Property(tries = 200, edgeCases = EdgeCasesMode.NONE)
    void importsOrRejectsTruncatedOrCorruptFile(
            @ForAll boolean isZip,
            @ForAll @IntRange(max = 30_000) int offset,
            @ForAll boolean truncate,
            @ForAll byte corruptByte) {
        byte[] bytes = CaptureFixtures.bytes(isZip ? "one-down.zip" : "later.ndjson");
        if (!truncate) {
            bytes[offset] = corruptByte;
        }
        assertImportedOrRejected(truncate ? Arrays.copyOf(bytes, offset) : bytes);
    }

    private static final Pattern VALUE = Pattern.compile("(?<=\":)(\"[^\"]*\"|[0-9]+|true|false|\\[[^\\[\\]{}]*])");

    private static final List<String> UNEXPECTED_VALUES = List.of(
            "-1",
            "0",
            "1e400",
            "18446744073709551615",
            "9223372036854775807",
            "0.5",
            "null",
            "true",
            "{}",
            "[[]]",
            "\"\"",
            "\"a b:{c}\"",
            "\"e1\"",
            "\"-\"",
            "\"9999-12-31T23:59:59Z\"",
            "[\"a\", \"a\"]");

    /** Replaces one value in a response by a value that no server would write. */
    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    void importsOrRejectsFileWithUnexpectedValue(
            @ForAll @IntRange(max = 1_236) int valueIndex, @ForAll @IntRange(max = 15) int replacementIndex) {
        String text = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8);
        Matcher value = VALUE.matcher(text);
        for (int i = 0; i <= valueIndex && value.find(); i++) {
            if (i == valueIndex) {
                String changed = text.substring(0, value.start())
                        + UNEXPECTED_VALUES.get(replacementIndex)
                        + text.substring(value.end());
                assertImportedOrRejected(changed.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
