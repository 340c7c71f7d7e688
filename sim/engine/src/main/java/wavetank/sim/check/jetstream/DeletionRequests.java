package wavetank.sim.check.jetstream;

import java.util.HashSet;
import java.util.Set;

/** The streams whose deletion a client has requested, individually or by purging their account. */
public final class DeletionRequests {
    private static final String STREAM_DELETE_PREFIX = "$JS.API.STREAM.DELETE.";
    private static final String ACCOUNT_PURGE_PREFIX = "$JS.API.ACCOUNT.PURGE.";

    /** Accounts, and streams by account and name; never iterated. */
    private final Set<String> requested = new HashSet<>();

    /** Records a message that a client of {@code account} has sent, if it is a deletion request. */
    public void onRequest(String account, String subject) {
        if (subject.startsWith(STREAM_DELETE_PREFIX)) {
            requested.add(account + " > " + subject.substring(STREAM_DELETE_PREFIX.length()));
        } else if (subject.startsWith(ACCOUNT_PURGE_PREFIX)) {
            requested.add(subject.substring(ACCOUNT_PURGE_PREFIX.length()));
        }
    }

    /** Returns whether a client has requested the deletion of the stream. */
    public boolean contains(String account, String stream) {
        return requested.contains(account + " > " + stream) || requested.contains(account);
    }
}
