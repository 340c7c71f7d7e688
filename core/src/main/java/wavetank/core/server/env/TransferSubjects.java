package wavetank.core.server.env;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Payload;

/**
 * The temporary subscriptions of backups and restores in progress: incoming chunks for a restore, acknowledgments for a
 * backup.
 */
public final class TransferSubjects {
    /** Handler for the messages on one subscription. */
    public interface TransferHandler {
        void onMessage(Payload payload, Inbox reply);
    }

    private final SortedMap<String, TransferHandler> handlers = new TreeMap<>();

    /** Subscribes to {@code subject} and to {@code subject.*.*}. */
    public void subscribe(String account, String subject, TransferHandler handler) {
        handlers.put(key(account, subject), handler);
    }

    public void unsubscribe(String account, String subject) {
        handlers.remove(key(account, subject));
    }

    private static String key(String account, String subject) {
        return account + " " + subject;
    }

    public @Nullable TransferHandler find(String account, String subject) {
        TransferHandler exact = handlers.get(key(account, subject));
        int lastDot = subject.lastIndexOf('.');
        int previousDot = subject.lastIndexOf('.', lastDot - 1);
        return exact == null && previousDot > 0 ? handlers.get(key(account, subject.substring(0, previousDot))) : exact;
    }
}
