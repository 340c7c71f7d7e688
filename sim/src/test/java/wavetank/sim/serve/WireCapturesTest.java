package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.run.Differences;

/**
 * What the real tool said to real servers is said again, line by line and in the same order, and what they answered is compared: protocol lines as they are, JSON field by
 * field. Sizes and what is masked in the captures are left out.
 */
final class WireCapturesTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String CLOSED = "(connection closed)";

    /** One protocol line with the headers and the body that go with it. */
    private record Said(boolean byClient, String line, String headers, String body) {
        String verb() {
            return line.split(" ")[0];
        }
    }

    private final Theatre theatre = Theatre.of("C1:3", 1);
    private final Differences differences = new Differences();

    /** Where a message wants its acknowledgment: as captured → here. */
    private final Map<String, String> replies = new HashMap<>();

    @Test
    void serversAnswerWhatRealOnesAnswered() throws IOException, URISyntaxException {
        Path folder = Path.of(Objects.requireNonNull(WireCapturesTest.class.getResource("/serve/wire"))
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                play(file.getFileName().toString().replace(".txt", ""), read(file));
            }
        }
        System.out.println(differences.fields() + " fields and lines compared, "
                + differences.found().size() + " differ");
        assertThat(differences.found()).isEmpty();
    }

    private static List<Said> read(Path file) throws IOException {
        List<Said> all = new ArrayList<>();
        for (String line :
                Files.readString(file).replace("<NANOS>", "1").lines().toList()) {
            String text = line.length() < 3 ? "" : line.substring(3);
            if (line.startsWith("#") || line.isEmpty()) {
                continue;
            }
            if (text.startsWith("  ")) {
                Said last = all.remove(all.size() - 1);
                String block = text.length() < 4
                        ? ""
                        : text.substring(Math.min(4, text.length())).replace("\\r\\n", "\r\n");
                boolean isBody = text.charAt(2) == 'B';
                all.add(new Said(last.byClient, last.line, isBody ? last.headers : block, isBody ? block : last.body));
            } else {
                all.add(new Said(line.startsWith("C>"), text, "", ""));
            }
        }
        return all;
    }

    private void play(String name, List<Said> talk) {
        long client = theatre.connect(0);
        Deque<Said> heard = new ArrayDeque<>();
        int number = 0;
        for (Said said : talk) {
            number++;
            if (said.line.equals(CLOSED)) {
                theatre.leave(client);
            } else if (said.byClient) {
                theatre.say(client, command(said));
                theatre.pass(said.line.contains("STEPDOWN") ? SECOND / 2 : 0);
            } else {
                compare(name + " " + number, said, next(client, heard));
            }
        }
        theatre.pass(SECOND);
    }

    private String command(Said said) {
        String line = said.line.replace("<PASS>", "app");
        boolean publishes = said.verb().equals("PUB") || said.verb().equals("HPUB");
        if (!publishes) {
            return line + "\r\n";
        }
        String[] words = line.split(" ");
        StringBuilder text = new StringBuilder(words[0]).append(' ').append(replies.getOrDefault(words[1], words[1]));
        boolean hasHeaders = words[0].equals("HPUB");
        if (words.length == (hasHeaders ? 5 : 4)) {
            text.append(' ').append(words[2]);
        }
        if (hasHeaders) {
            text.append(' ').append(said.headers.length());
        }
        text.append(' ').append(said.headers.length() + said.body.length());
        return text.append("\r\n") + said.headers + said.body + "\r\n";
    }

    /** The next line that the client hears, within seconds. */
    private Said next(long client, Deque<Said> heard) {
        for (int i = 0; heard.isEmpty() && i < 600; i++) {
            take(theatre.hear(client), heard);
            if (heard.isEmpty()) {
                theatre.pass(SECOND / 100);
            }
        }
        return heard.isEmpty() ? new Said(false, "(nothing)", "", "") : heard.remove();
    }

    private static void take(String text, Deque<Said> heard) {
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf("\r\n", at);
            String line = text.substring(at, end);
            at = end + 2;
            String[] words = line.split(" ");
            if (words[0].endsWith("MSG")) {
                int size = Integer.parseInt(words[words.length - 1]);
                int headers = words[0].equals("HMSG") ? Integer.parseInt(words[words.length - 2]) : 0;
                heard.add(new Said(
                        false, line, text.substring(at, at + headers), text.substring(at + headers, at + size)));
                at += size + 2;
            } else {
                heard.add(new Said(false, line, "", ""));
            }
        }
    }

    private void compare(String place, Said wanted, Said got) {
        if (wanted.verb().equals("INFO") && got.verb().equals("INFO")) {
            json(place + " INFO", wanted.line.substring(5), got.line.substring(5));
            return;
        }
        differences.fact(place, withoutSize(wanted), withoutSize(got));
        differences.fact(place + " headers", wanted.headers, got.headers);
        String[] captured = wanted.line.split(" ");
        String[] here = got.line.split(" ");
        if (captured.length > 3 && captured.length == here.length) {
            replies.put(captured[3], here[3]);
        }
        if (wanted.body.startsWith("{")) {
            json(place + " " + captured[1], wanted.body, got.body);
        } else {
            differences.fact(place + " body", wanted.body, got.body);
        }
    }

    private static String withoutSize(Said said) {
        String line = said.line.replaceAll("(\\$JS\\.ACK\\.\\S+)\\.(\\d{10,}|<TS_NS>)\\.", "$1.T.");
        return said.verb().endsWith("MSG") ? line.replaceAll("( \\d+)? \\d+$", "") : line;
    }

    /** Without what chance decides: who leads, who answers first, who is called what. */
    private static String masked(String json) {
        return json.replaceAll("([:\\[,])(<\\w+>)", "$1\"$2\"")
                .replaceAll("\"n\\d(-c1)?\"", "\"n\"")
                .replaceAll("\"(peer|go|xkey)\":\"[^\"]+\"", "\"$1\":\"\"")
                .replaceAll("\"current\":false,\"active\":([^,]+),\"lag\":1", "\"current\":true,\"active\":$1")
                .replace("\"traffic_account\":\"SYS\"", "\"traffic_account\":\"$SYS\"");
    }

    private void json(String place, String wanted, String got) {
        try {
            differences.compare(place, JSON.readTree(masked(wanted)), JSON.readTree(masked(got)));
        } catch (JacksonException e) {
            differences.fact(place, wanted, got);
        }
    }
}
