package wavetank.sim.natscli.common;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.ProgramRunner;
import wavetank.sim.natscli.format.MessageFormatter;

/** Formatter of message bodies, which pipes them through the {@code --translate} program if one is set. */
public final class BodyFormatter {
    private static final Pattern SUBJECT = Pattern.compile("\\{\\{\\s*Subject\\s*}}");
    private static final Pattern STREAM = Pattern.compile("\\{\\{\\s*Stream\\s*}}");

    /** Thrown when the translation program fails. The message is ready to print. */
    public static final class TranslationException extends Exception {
        TranslationException(Payload output, String reason) {
            super(GoText.quote(output.text()) + "\nError while translating msg body: " + reason + "\n\n");
        }
    }

    private final ProgramRunner programs;
    private final String command;

    public BodyFormatter(CliSession session) {
        this.programs = session.programs();
        this.command = session.args().string("translate");
    }

    /** Formats a body, followed by blank lines. */
    public String formatBlock(Payload body, String subject, String stream) {
        try {
            return isNilBody(body)
                    ? MessageFormatter.formatBody(body)
                    : MessageFormatter.withTrailingBlankLines(
                            translate(body, subject, stream).text());
        } catch (TranslationException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Formats a body, ending with a newline. */
    public String formatLines(Payload body) {
        try {
            return isNilBody(body)
                    ? "nil body\n"
                    : MessageFormatter.withTrailingNewline(
                            translate(body, "", "").text());
        } catch (TranslationException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean isNilBody(Payload body) {
        return body.size() == 0 && command.isEmpty();
    }

    public Payload translate(Payload body, String subject, String stream) throws TranslationException {
        if (command.isEmpty()) {
            return body;
        }
        String line = SUBJECT.matcher(command).replaceAll(Matcher.quoteReplacement(subject));
        line = STREAM.matcher(line).replaceAll(Matcher.quoteReplacement(stream));
        ProgramRunner.ProcessResult result;
        try {
            result = programs.run(line, body);
        } catch (IOException e) {
            throw new TranslationException(Payload.EMPTY, String.valueOf(e.getMessage()));
        }
        if (result.status() != 0) {
            throw new TranslationException(result.output(), "exit status " + result.status());
        }
        return result.output();
    }
}
