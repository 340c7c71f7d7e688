package wavetank.sim.cli.support;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** A buffered text file writer that reports I/O errors as {@link UsageException}. Not thread-safe. */
public final class TextFileWriter implements AutoCloseable {
    private final String name;
    private final BufferedWriter writer;

    /** Creates or truncates the file. */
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

    /** Appends text without adding a newline. */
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

    /** Flushes and closes the file. */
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
