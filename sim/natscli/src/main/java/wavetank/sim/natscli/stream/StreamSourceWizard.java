package wavetank.sim.natscli.stream;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.NumberPrompts;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Prompts for the settings of a mirror or source: its start position, its filters, and the other domain or account that
 * it reads from. Corresponds to natscli's {@code askMirror} and {@code askSource} functions.
 */
final class StreamSourceWizard {
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu:MM:dd HH:mm:ss", Locale.ROOT);

    private final CliSession session;
    private final String stream;
    private final boolean isMirror;

    private StreamSourceWizard(CliSession session, String stream, boolean isMirror) {
        this.session = session;
        this.stream = stream;
        this.isMirror = isMirror;
    }

    static @Nullable StreamSource promptMirror(CliSession session) throws CommandException {
        String name = session.args().string("mirror");
        return name.isEmpty() ? null : new StreamSourceWizard(session, name, true).build();
    }

    static List<StreamSource> promptSources(CliSession session) throws CommandException {
        List<StreamSource> sources = new ArrayList<>();
        for (String name : session.args().strings("source")) {
            sources.add(new StreamSourceWizard(session, name, false).build());
        }
        return sources;
    }

    private StreamSource build() throws CommandException {
        ParsedArgs args = session.args();
        if (args.isTrue("defaults")) {
            return StreamSource.of(stream);
        }
        try {
            return promptAll();
        } catch (CommandException e) {
            throw e.isFatal() ? e : e.withContext("Could not request " + (isMirror ? "mirror" : "source") + " details");
        }
    }

    private StreamSource promptAll() throws CommandException {
        String quoted = GoText.quote(stream);
        if (session.confirm("Configure a custom durable consumer" + (isMirror ? "" : " for " + quoted), false)) {
            throw CommandException.of("custom durable consumers for mirrors and sources are not simulated");
        }
        StreamSource source = StreamSource.of(stream);
        if (session.confirm("Adjust " + (isMirror ? "mirror" : "source " + quoted) + " start", false)) {
            source = promptStart(source);
        }
        if (session.confirm("Adjust " + (isMirror ? "mirror" : "source " + quoted) + " filter and transform", false)) {
            source = new StreamSource(
                    stream, source.startSeq(), source.startTime(), "", promptTransforms(), source.external());
        }
        return new StreamSource(
                stream,
                source.startSeq(),
                source.startTime(),
                "",
                source.subjectTransforms(),
                promptExternal(isMirror ? "mirror" : quoted));
    }

    private StreamSource promptStart(StreamSource source) throws CommandException {
        String prefix = isMirror ? "Mirror" : stream + " Source";
        long seq = NumberPrompts.promptNumber(
                session, prefix + " Start Sequence", "0", "Start mirroring at a specific sequence");
        if (isMirror && seq != 0) {
            return new StreamSource(stream, seq, source.startTime(), "", List.of(), null);
        }
        String question =
                isMirror ? "Mirror Start Time (YYYY:MM:DD HH:MM:SS)" : prefix + " UTC Time Stamp (YYYY:MM:DD HH:MM:SS)";
        String time =
                session.prompt(new Prompter.Input(question, "Start replicating as a specific time stamp", "", false));
        if (time.isEmpty()) {
            return new StreamSource(stream, seq, ApiTime.ZERO, "", List.of(), null);
        }
        try {
            return new StreamSource(
                    stream, seq, LocalDateTime.parse(time, TIME_FORMAT).toInstant(ZoneOffset.UTC), "", List.of(), null);
        } catch (DateTimeParseException e) {
            throw CommandException.fatal("invalid time format: parsing time " + GoText.quote(time)
                    + " as \"2006:01:02 15:04:05\": cannot parse " + GoText.quote(time) + " as \"2006\"");
        }
    }

    private List<SubjectTransform> promptTransforms() throws CommandException {
        List<SubjectTransform> transforms = new ArrayList<>();
        String question = "Filter " + (isMirror ? "mirror" : "source") + " by subject (hit enter to finish)";
        while (true) {
            String from = session.prompt(
                    new Prompter.Input(question, "Only replicate data matching this subject", "", false));
            if (from.isEmpty()) {
                return transforms;
            }
            String to = session.prompt(new Prompter.Input(
                    "Subject transform destination",
                    "Transform the subjects using this destination (hit enter for no transformation)",
                    "",
                    false));
            transforms.add(new SubjectTransform(from, to));
        }
    }

    private @Nullable ExternalStream promptExternal(String label) throws CommandException {
        String prefix = isMirror ? "" : stream + " Source ";
        if (session.confirm("Import " + label + " from a different JetStream domain", false)) {
            String domain = session.prompt(new Prompter.Input(
                    isMirror ? "Foreign JetStream domain name" : prefix + "foreign JetStream domain name",
                    "The domain name from where to import the JetStream API",
                    "",
                    true));
            String delivery = session.prompt(new Prompter.Input(
                    isMirror ? "Delivery prefix" : prefix + "foreign JetStream domain delivery prefix",
                    "Optional prefix of the delivery subject",
                    "",
                    false));
            return new ExternalStream("$JS." + domain + ".API", delivery);
        }
        if (!session.confirm("Import " + label + " from a different account", false)) {
            return null;
        }
        String api = session.prompt(new Prompter.Input(
                isMirror ? "Foreign account API prefix" : prefix + "foreign account API prefix",
                "The prefix where the foreign account JetStream API has been imported",
                "",
                true));
        String delivery = session.prompt(new Prompter.Input(
                isMirror ? "Foreign account delivery prefix" : prefix + "foreign account delivery prefix",
                "The prefix where the foreign account JetStream delivery subjects has been imported",
                "",
                true));
        return new ExternalStream(api, delivery);
    }
}
