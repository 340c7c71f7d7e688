package wavetank.sim.cli.support;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** A file that text is added to, by one thread at a time. */
public final class TextFileWriter implements AutoCloseable {
    private final String name;
    private final BufferedWriter writer;

    /** Begins the file anew. */
    public TextFileWriter(String name) {
        this.name = name;
        try {
            this.writer = Files.newBufferedWriter(Path.of(name));
        } catch (IOException | InvalidPathException e) {
            throw writeError(e);
        }
    }

    public void writeLine(String line) {
        append(line + "\n");
    }

    /** Adds text that has its ends of lines. */
    public void append(String text) {
        try {
            writer.write(text);
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    @Override
    public void close() {
        finish();
    }

    /** All that has been written is in the file; nothing more will be. */
    public void finish() {
        try {
            writer.close();
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    private UsageException writeError(Exception e) {
        return new UsageException(name + ": cannot be written: " + IoErrors.describe(e));
    }
}
