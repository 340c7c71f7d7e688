package wavetank.sim.cli.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import wavetank.core.api.common.Payload;
import wavetank.sim.model.text.ShellWords;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.natscli.client.ProgramRunner;

/**
 * Runs external programs such as filters and editors. Input and output go through temporary files, which rules out pipe
 * deadlocks.
 */
public final class SubprocessRunner implements ProgramRunner {
    @Override
    public ProcessResult run(String line, Payload input) throws IOException {
        List<String> words;
        try {
            words = ShellWords.split(line);
        } catch (SyntaxException e) {
            throw new IOException("the filter command line could not be parsed: " + e.getMessage(), e);
        }
        if (words.isEmpty()) {
            throw new IOException("the filter command line is empty");
        }
        Path inputFile = Files.createTempFile("wavetank", ".in");
        Path outputFile = Files.createTempFile("wavetank", ".out");
        try {
            Files.write(inputFile, input.toBytes());
            int status = start(words, inputFile, outputFile).waitFor();
            return new ProcessResult(status, Payload.of(Files.readAllBytes(outputFile)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.delete(inputFile);
            Files.delete(outputFile);
        }
    }

    @Override
    public String edit(String editor, String text) throws IOException {
        Path file = Files.createTempFile("wavetank", ".yaml");
        try {
            Files.writeString(file, text);
            // The editor setting may contain arguments and quotes, so let the shell parse it.
            int status = new ProcessBuilder("sh", "-c", editor + " \"$1\"", "sh", file.toString())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (status != 0) {
                throw new IOException("could not edit file " + file + ": exit status " + status);
            }
            return Files.readString(file);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            Files.delete(file);
        }
    }

    private static Process start(List<String> words, Path inputFile, Path outputFile) throws IOException {
        try {
            return new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectInput(inputFile.toFile())
                    .redirectOutput(outputFile.toFile())
                    .start();
        } catch (IOException e) {
            String name = words.get(0);
            throw new IOException(
                    name.contains("/")
                            ? "fork/exec " + name + ": no such file or directory"
                            : "exec: \"" + name + "\": executable file not found in $PATH",
                    e);
        }
    }
}
