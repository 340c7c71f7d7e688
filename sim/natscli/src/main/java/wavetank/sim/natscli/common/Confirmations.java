package wavetank.sim.natscli.common;

import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** Confirmation prompts for irreversible operations. */
public final class Confirmations {
    private static final String BUCKET_PREFIX = "KV_";

    private static final String BUCKET_WARNING =
            """
            WARNING: Operating on the underlying stream of a Key-Value bucket is dangerous.

            Key-Value stores are an abstraction above JetStream streams and as such require particular
            configuration to be set. Interacting with KV buckets outside of the 'nats kv' subcommand can lead
            unexpected outcomes, data loss and, technically, will mean your KV bucket is no longer a KV bucket.

            Continuing this operation is an unsupported action.

            """;

    private Confirmations() {}

    /** Asks a yes/no question that defaults to no. Fails if the session is not interactive. */
    public static boolean confirm(CliSession session, String question) throws CommandException {
        try {
            return session.confirm(question, false);
        } catch (CommandException e) {
            throw e.withContext("could not obtain confirmation");
        }
    }

    /** Prints a warning and requires confirmation if the stream backs a key-value bucket. */
    public static void confirmIfKvStream(CliSession session, String stream) throws CommandException {
        if (!stream.startsWith(BUCKET_PREFIX)) {
            return;
        }
        session.print(BUCKET_WARNING);
        if (!session.confirm("Really operate on the KV stream?", false)) {
            throw CommandException.of("aborting Key-Value store operation");
        }
    }
}
