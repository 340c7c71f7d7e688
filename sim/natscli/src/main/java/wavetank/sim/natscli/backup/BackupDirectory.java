package wavetank.sim.natscli.backup;

import java.io.IOException;
import java.nio.file.Path;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.natscli.BackupMetadata;
import wavetank.sim.natscli.client.CliFileSystem;
import wavetank.sim.natscli.client.CommandException;

/** The directory of one stream backup: an archive and a metadata file. Error messages match the real CLI. */
final class BackupDirectory {
    private static final String METADATA_FILE = "backup.json";
    private static final String ARCHIVE_FILE = "stream.tar.s2";

    private final CliFileSystem files;
    private final String path;

    BackupDirectory(CliFileSystem files, String path) {
        this.files = files;
        this.path = path;
    }

    /** Returns the normalized path of an entry in a directory. */
    static String resolve(String directory, String name) {
        return Path.of(directory, name).normalize().toString();
    }

    /** Fails unless the path is a directory, with the messages of the real CLI's argument parser. */
    static void requireDirectory(CliFileSystem files, String path) throws CommandException {
        if (!files.exists(path)) {
            throw CommandException.of("path '" + path + "' does not exist");
        }
        if (!files.isDirectory(path)) {
            throw CommandException.of("'" + path + "' is a file");
        }
    }

    static void createDirectory(CliFileSystem files, String path) throws CommandException {
        if (files.exists(path) && !files.isDirectory(path)) {
            throw CommandException.of("mkdir " + path + ": not a directory");
        }
        try {
            files.createDirectories(path);
        } catch (IOException e) {
            throw CommandException.of("mkdir " + path + ": " + e.getMessage());
        }
    }

    /** Creates the directory and both files, empty. They stay empty if the backup fails. */
    void initialize() throws CommandException {
        createDirectory(files, path);
        write(METADATA_FILE, new byte[0]);
        write(ARCHIVE_FILE, new byte[0]);
    }

    void writeArchive(byte[] content) throws CommandException {
        write(ARCHIVE_FILE, content);
    }

    void writeMetadata(BackupMetadata backup) throws CommandException {
        write(METADATA_FILE, backup.toFileBytes());
    }

    private void write(String name, byte[] content) throws CommandException {
        String file = resolve(path, name);
        try {
            files.writeBytes(file, content);
        } catch (IOException e) {
            throw CommandException.of("open " + file + ": " + e.getMessage());
        }
    }

    String archivePath() {
        return resolve(path, ARCHIVE_FILE);
    }

    byte[] readArchive() throws CommandException {
        return read(archivePath(), "stat ");
    }

    BackupMetadata readMetadata() throws CommandException {
        try {
            return BackupMetadata.read(read(resolve(path, METADATA_FILE), "open "));
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Fails if the metadata file is missing. */
    void requireMetadata() throws CommandException {
        String file = resolve(path, METADATA_FILE);
        if (!files.exists(file)) {
            throw CommandException.of("expected " + METADATA_FILE + ": stat " + file + ": no such file or directory");
        }
    }

    private byte[] read(String file, String errorPrefix) throws CommandException {
        if (!files.exists(file)) {
            throw CommandException.of(errorPrefix + file + ": no such file or directory");
        }
        try {
            return files.readBytes(file);
        } catch (IOException e) {
            throw CommandException.of("open " + file + ": " + e.getMessage());
        }
    }
}
