package wavetank.core.stream;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.stream.Storage;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.store.MessageSearch;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Handler for direct get requests, which any replica serves with the raw message instead of a JSON response (NATS
 * {@code getDirectRequest}, {@code getDirectMulti}).
 */
public final class DirectGetHandler {
    /** Maximum number of subjects that one multi-subject get may match (NATS {@code maxAllowedResponses}). */
    private static final int MAX_SUBJECTS = 1_024;

    /** Byte limit for the response if the request specifies none (NATS {@code MAX_PENDING_SIZE}). */
    private static final int DEFAULT_MAX_BYTES = 64 << 20;

    private static final int BAD_REQUEST = 408;
    private static final int NOT_FOUND = 404;
    private static final int TOO_MANY_RESULTS = 413;
    private static final int END_OF_BATCH = 204;

    /** The destination of the response messages. */
    public interface ResponseSink {
        void send(Delivery message);
    }

    private final String stream;
    private final StreamStore store;
    private final WallClock clock;
    private final MessageSearch search;
    private final ResponseSink sink;

    public DirectGetHandler(String stream, StreamStore store, WallClock clock, ResponseSink sink) {
        this.stream = stream;
        this.store = store;
        this.clock = clock;
        this.search = new MessageSearch(store, clock);
        this.sink = sink;
    }

    /** Handles a request whose body selects the messages. */
    public void handle(ApiRequest request) {
        if (request instanceof ApiRequest.Malformed) {
            sendStatus(BAD_REQUEST, "Malformed Request");
        } else if (!(request instanceof ApiRequest.MessageGet get) || isEmptyRequest(get)) {
            sendStatus(BAD_REQUEST, "Empty Request");
        } else if (hasConflictingOptions(get)) {
            sendStatus(BAD_REQUEST, "Bad Request");
        } else if (!get.multi().lastForSubjects().isEmpty()) {
            sendLastPerSubject(get);
        } else if (get.multi().batch() != 0) {
            sendBatch(get);
        } else {
            sendSingle(get);
        }
    }

    /** Handles a request for the last message on the subject embedded in the request subject. */
    public void handle(String subject, ApiRequest request) {
        if (request instanceof ApiRequest.Malformed) {
            sendStatus(BAD_REQUEST, "Malformed Request");
        } else if (request instanceof ApiRequest.MessageGet get
                && (!isEmptyRequest(get) || !get.multi().equals(ApiRequest.MultiGet.NONE))) {
            sendStatus(BAD_REQUEST, "Bad Request");
        } else {
            boolean withoutHeaders = request instanceof ApiRequest.MessageGet get && get.withoutHeaders();
            sendSingle(new ApiRequest.MessageGet(0, subject, "", null, withoutHeaders, ApiRequest.MultiGet.NONE));
        }
    }

    private static boolean isEmptyRequest(ApiRequest.MessageGet get) {
        return get.seq() == 0
                && get.lastBySubject().isEmpty()
                && get.nextBySubject().isEmpty()
                && get.multi().lastForSubjects().isEmpty()
                && get.startTime() == null;
    }

    private static boolean hasConflictingOptions(ApiRequest.MessageGet get) {
        ApiRequest.MultiGet multi = get.multi();
        boolean wantsLast = !get.lastBySubject().isEmpty();
        boolean wantsNext = !get.nextBySubject().isEmpty();
        return get.seq() > 0 && (wantsLast || get.startTime() != null)
                || wantsLast && (get.startTime() != null || wantsNext || multi.batch() > 0)
                || (wantsLast || wantsNext) && !multi.lastForSubjects().isEmpty()
                || multi.upToSeq() > 0 && multi.upToTime() != null;
    }

    // ---- request types

    private void sendSingle(ApiRequest.MessageGet get) {
        StoredMessage message = search.find(get);
        if (message == null) {
            sendStatus(NOT_FOUND, "Message Not Found");
        } else {
            send(message, get.withoutHeaders() ? Headers.NONE : headersWithMetadata(message));
        }
    }

    /**
     * Sends a batch. For a negative batch size, only the pending count is sent. If the request disables headers, sent
     * messages are not subtracted from that count.
     */
    private void sendBatch(ApiRequest.MessageGet get) {
        List<String> filters = get.nextBySubject().isEmpty() ? List.of() : List.of(get.nextBySubject());
        long seq = search.startSeq(get);
        long pending = store.countFrom(seq, filters);
        long lastSentSeq = 0;
        int bytes = 0;
        for (int i = 0; i < get.multi().batch() && (i == 0 || bytes < maxBytes(get)); i++) {
            StoredMessage message = store.next(seq, filters);
            if (message == null) {
                if (i == 0) {
                    sendStatus(NOT_FOUND, "Message Not Found");
                    return;
                }
                break;
            }
            send(message, get.withoutHeaders() ? Headers.NONE : headersWithCounts(message, --pending, lastSentSeq));
            lastSentSeq = message.seq();
            seq = lastSentSeq + 1;
            bytes += size(message);
        }
        sendEndOfBatch(pending, lastSentSeq, "");
    }

    private void sendLastPerSubject(ApiRequest.MessageGet get) {
        ApiRequest.MultiGet multi = get.multi();
        Instant time = multi.upToTime();
        long upToSeq = time == null ? multi.upToSeq() : search.firstSeqSince(time) - 1;
        boolean isPastEndOfFileStore =
                upToSeq > store.lastSeq() && store.config().storage() == Storage.FILE;
        if (isPastEndOfFileStore || time != null && upToSeq < store.firstSeq()) {
            sendStatus(NOT_FOUND, "No Results");
            return;
        }
        upToSeq = upToSeq == 0 ? store.lastSeq() : upToSeq;
        List<Long> sequences = MessageSearch.lastSeqPerSubject(store, multi.lastForSubjects(), upToSeq);
        if (sequences.isEmpty() || sequences.size() > MAX_SUBJECTS) {
            sendStatus(
                    sequences.isEmpty() ? NOT_FOUND : TOO_MANY_RESULTS,
                    sequences.isEmpty() ? "No Results" : "Too Many Results");
            return;
        }
        long pending = sequences.size();
        long lastSentSeq = 0;
        int bytes = 0;
        int sentCount = 0;
        for (long seq : sequences) {
            StoredMessage message = store.get(seq);
            boolean isLimitReached =
                    multi.batch() > 0 && sentCount >= multi.batch() || sentCount > 0 && bytes >= maxBytes(get);
            if (isLimitReached) {
                break;
            }
            pending--;
            if (message != null && seq >= get.seq()) {
                send(message, headersWithCounts(message, pending, lastSentSeq));
                lastSentSeq = seq;
                bytes += size(message);
                sentCount++;
            }
        }
        sendEndOfBatch(pending, lastSentSeq, Long.toString(upToSeq));
    }

    private static int maxBytes(ApiRequest.MessageGet get) {
        return get.multi().maxBytes() != 0 ? get.multi().maxBytes() : DEFAULT_MAX_BYTES;
    }

    private static int size(StoredMessage message) {
        return message.subject().length()
                + message.headers().size()
                + message.payload().size();
    }

    // ---- responses

    private Headers headersWithMetadata(StoredMessage message) {
        return message.headers()
                .with("Nats-Stream", stream)
                .with("Nats-Subject", message.subject())
                .with("Nats-Sequence", Long.toString(message.seq()))
                .with("Nats-Time-Stamp", ApiTime.format(clock.instant(message.timeMicros())));
    }

    private Headers headersWithCounts(StoredMessage message, long pending, long lastSentSeq) {
        return withCounts(headersWithMetadata(message), pending, lastSentSeq);
    }

    private static Headers withCounts(Headers headers, long pending, long lastSentSeq) {
        return headers.with("Nats-Num-Pending", Long.toString(Math.max(0, pending)))
                .with("Nats-Last-Sequence", Long.toString(lastSentSeq));
    }

    private void sendEndOfBatch(long pending, long lastSentSeq, String upToSeq) {
        Delivery end = Delivery.status(stream, "", END_OF_BATCH, "EOB");
        Headers headers = withCounts(end.headers(), pending, lastSentSeq);
        send(upToSeq.isEmpty() ? headers : headers.with("Nats-UpTo-Sequence", upToSeq), Payload.EMPTY);
    }

    private void sendStatus(int code, String text) {
        sink.send(Delivery.status(stream, "", code, text));
    }

    private void send(StoredMessage message, Headers headers) {
        send(headers, message.payload());
    }

    private void send(Headers headers, Payload payload) {
        sink.send(new Delivery(stream, "", "", "", headers, payload, 0, 0, 0));
    }
}
