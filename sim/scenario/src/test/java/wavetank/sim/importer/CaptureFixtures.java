package wavetank.sim.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import wavetank.core.api.common.Payload;

/** Helpers that load and build capture files for import tests. */
final class CaptureFixtures {
    private CaptureFixtures() {}

    static byte[] bytes(String name) {
        try (InputStream in = CaptureFixtures.class.getResourceAsStream("/importer/" + name)) {
            assertThat(in).as(name).isNotNull();
            return in == null ? new byte[0] : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static CaptureFile file(String name) {
        return file(name, bytes(name));
    }

    static CaptureFile file(String name, byte[] content) {
        return new CaptureFile(name, Payload.of(content));
    }

    static CaptureFile json(String text) {
        return file("x.json", text.getBytes(StandardCharsets.UTF_8));
    }

    static ScenarioImporter.Result importFiles(String... names) {
        return ScenarioImporter.importWithRealNames(
                Stream.of(names).map(CaptureFixtures::file).toList());
    }

    static ScenarioImporter.Result importFiles(CaptureFile... files) {
        return ScenarioImporter.importWithRealNames(List.of(files));
    }

    static byte[] zip(Map<String, String> entries) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
