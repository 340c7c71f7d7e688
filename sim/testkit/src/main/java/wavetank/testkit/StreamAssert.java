package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.invariant.MessageAudit;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation.CountMetric;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.Numbers;

/**
 * Assertions on a stream: its messages, and the leader and placement assertions of {@link GroupAssert}. They never
 * change the cluster. Obtain an instance from {@link ClusterAssertions#assertThat(StreamHandle)}.
 *
 * <p>The assertions on stored messages read the leader's store, and fail if no leader can commit. To verify that the
 * followers store the same messages, use {@link #hasConverged()}.
 */
public class StreamAssert extends GroupAssert<StreamAssert, StreamHandle> {
    /** Number of payload bytes that a failure message shows. */
    private static final int MAX_SHOWN_BYTES = 32;

    /**
     * Creates the assertions. AssertJ's soft assertions need this constructor; tests call
     * {@link ClusterAssertions#assertThat(StreamHandle)}.
     *
     * @param actual the stream
     */
    public StreamAssert(StreamHandle actual) {
        super(actual);
    }

    // ---- acknowledged messages

    /**
     * Verifies that no acknowledged message of this stream is lost, as defined by
     * {@link ClusterAssert#hasNoLostMessages()}. The assertion is valid at any instant, also without a leader.
     *
     * @return this assertion object
     * @throws AssertionError if a message is lost; the message lists the sequences
     */
    public StreamAssert hasNoLostMessages() {
        MessageAudit.StreamAudit audit = audit();
        if (!audit.lost().isEmpty()) {
            checks().count(CountMetric.LOST, 0, 0, audit.lost().size());
            throw report("to have no lost messages", actual.driver().failures().describeLoss(List.of(audit)));
        }
        return this;
    }

    /**
     * Verifies that no acknowledged message of this stream is unavailable, as defined by
     * {@link ClusterAssert#hasNoUnavailableMessages()}.
     *
     * @return this assertion object
     * @throws AssertionError if a message is unavailable
     */
    public StreamAssert hasNoUnavailableMessages() {
        MessageAudit.StreamAudit audit = audit();
        if (audit.unavailable() > 0) {
            checks().count(CountMetric.UNAVAILABLE, 0, 0, audit.unavailable());
            throw report(
                    "to have no unavailable messages",
                    actual.driver().failures().describeUnavailability(List.of(audit)));
        }
        return this;
    }

    private MessageAudit.StreamAudit audit() {
        return harness().messageLedger().audit(account(), name());
    }

    // ---- stored messages

    /**
     * Verifies the number of stored messages. A publish that timed out may have been stored, so after faults
     * {@link #hasMessageCountBetween} is often the right assertion.
     *
     * @param count the expected number; 0 for an empty stream
     * @return this assertion object
     * @throws AssertionError if the number differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public StreamAssert hasMessageCount(long count) {
        Arguments.requireAtLeast(count, 0, "count");
        return hasMessageCountBetween(count, count);
    }

    /**
     * Verifies that the stream stores at least a number of messages.
     *
     * @param min the lowest acceptable number
     * @return this assertion object
     * @throws AssertionError if it stores fewer, or if no leader can commit
     * @throws IllegalArgumentException if {@code min} is negative
     */
    public StreamAssert hasMessageCountAtLeast(long min) {
        return hasMessageCountBetween(min, Long.MAX_VALUE);
    }

    /**
     * Verifies that the number of stored messages is within a range, for example between the number of acknowledged
     * publishes and the number of attempts.
     *
     * @param min the lowest acceptable number
     * @param max the highest acceptable number
     * @return this assertion object
     * @throws AssertionError if it stores fewer or more, or if no leader can commit
     * @throws IllegalArgumentException if {@code min} is negative or exceeds {@code max}
     */
    public StreamAssert hasMessageCountBetween(long min, long max) {
        Arguments.requireAtLeast(min, 0, "min");
        Arguments.requireAtLeast(max, min, "max");
        String expected = "to have " + FailureReport.countBetween(min, max, "message");
        long count = store(expected).messages();
        if (count < min || count > max) {
            checks().conditionIfFalse(new Condition.HasMessages(group().text(), min));
            throw report(expected, "it has " + Numbers.formatGrouped(count) + ".");
        }
        return this;
    }

    /**
     * Verifies the last sequence that the stream has assigned, even if that message has since been removed.
     *
     * @param sequence the expected sequence; 0 if the stream has never had a message
     * @return this assertion object
     * @throws AssertionError if the last sequence differs, or if no leader can commit
     * @throws IllegalArgumentException if {@code sequence} is negative
     */
    public StreamAssert hasLastSequence(long sequence) {
        Arguments.requireAtLeast(sequence, 0, "sequence");
        String expected = "to end at sequence " + sequence;
        long last = store(expected).lastSeq();
        if (last != sequence) {
            throw report(expected, "it ends at " + last + ".");
        }
        return this;
    }

    /**
     * Verifies that the stream stores a message at a sequence.
     *
     * @param sequence the stream sequence, from 1, as returned by {@link PublishAck#sequence()}
     * @return this assertion object
     * @throws AssertionError if there is no such message, or if no leader can commit
     * @throws IllegalArgumentException if {@code sequence} is less than 1
     */
    public StreamAssert containsMessage(long sequence) {
        message(sequence, "to contain a message at sequence " + sequence);
        return this;
    }

    /**
     * Verifies that the stream stores a message with a particular payload at a sequence.
     *
     * @param sequence the stream sequence, from 1, as returned by {@link PublishAck#sequence()}
     * @param payload the expected payload
     * @return this assertion object
     * @throws AssertionError if there is no message or another one at the sequence, or if no leader can commit
     * @throws IllegalArgumentException if {@code sequence} is less than 1
     */
    public StreamAssert containsMessage(long sequence, byte[] payload) {
        String expected = "to contain " + show(requireNonNull(payload, "payload")) + " at sequence " + sequence;
        byte[] stored = message(sequence, expected).payload().toBytes();
        if (!Arrays.equals(stored, payload)) {
            throw report(expected, "it contains " + show(stored) + ".");
        }
        return this;
    }

    /**
     * Verifies that the stream stores no message at a sequence, for example after a deletion or a purge.
     *
     * @param sequence the stream sequence, from 1
     * @return this assertion object
     * @throws AssertionError if there is such a message, or if no leader can commit
     * @throws IllegalArgumentException if {@code sequence} is less than 1
     */
    public StreamAssert doesNotContainMessage(long sequence) {
        Arguments.requireAtLeast(sequence, 1, "sequence");
        String expected = "to contain no message at sequence " + sequence;
        StoredMessage message = store(expected).get(sequence);
        if (message != null) {
            throw report(expected, "it contains " + show(message.payload().toBytes()) + ".");
        }
        return this;
    }

    /**
     * Verifies that the stream stores exactly these payloads in this order. Use it to compare the stream with a model.
     *
     * @param payloads the expected payloads, oldest first
     * @return this assertion object
     * @throws AssertionError at the first difference, or if no leader can commit
     */
    public StreamAssert containsExactlyPayloads(List<byte[]> payloads) {
        requireNonNull(payloads, "payloads").forEach(payload -> requireNonNull(payload, "element of payloads"));
        String expected = "to contain exactly the " + FailureReport.count(payloads.size(), "given payload");
        List<StoredMessage> messages = messages(store(expected));
        for (int i = 0; i < Math.max(messages.size(), payloads.size()); i++) {
            byte[] wanted = i < payloads.size() ? payloads.get(i) : null;
            byte[] stored = i < messages.size() ? messages.get(i).payload().toBytes() : null;
            if (!Arrays.equals(wanted, stored)) {
                throw report(
                        expected,
                        "it has " + FailureReport.count(messages.size(), "message") + " and differs at index " + i + ":"
                                + "\n  expected: " + show(wanted)
                                + "\n  actual:   " + show(stored)
                                + (stored == null
                                        ? ""
                                        : " at sequence " + messages.get(i).seq()));
            }
        }
        return this;
    }

    /**
     * Verifies that no two stored messages have the same {@code Nats-Msg-Id} header. The server discards a retried
     * publish only within the stream's duplicate window, whereas this assertion compares all stored messages. It ignores
     * messages without the header.
     *
     * @return this assertion object
     * @throws AssertionError if an id is stored twice, or if no leader can commit
     */
    public StreamAssert hasNoDuplicateMessageIds() {
        return hasNoDuplicates(
                "message ids",
                message -> {
                    String id = message.headers().get("Nats-Msg-Id");
                    return id.isEmpty() ? null : id;
                },
                id -> '"' + id + '"');
    }

    /**
     * Verifies that no two stored messages have the same payload. If the test publishes distinct payloads, this detects
     * a retry that was stored twice, whether or not it had a message id.
     *
     * @return this assertion object
     * @throws AssertionError if a payload is stored twice, or if no leader can commit
     */
    public StreamAssert hasNoDuplicatePayloads() {
        // ISO 8859-1 maps each byte to one character, so equal keys mean equal bytes.
        return hasNoDuplicates(
                "payloads",
                message -> new String(message.payload().toBytes(), StandardCharsets.ISO_8859_1),
                key -> show(key.getBytes(StandardCharsets.ISO_8859_1)));
    }

    private StreamAssert hasNoDuplicates(
            String what, Function<StoredMessage, @Nullable String> keyOf, Function<String, String> showKey) {
        String expected = "to have no duplicate " + what;
        Map<String, List<Long>> sequencesByKey = new LinkedHashMap<>();
        for (StoredMessage message : messages(store(expected))) {
            String key = keyOf.apply(message);
            if (key != null) {
                sequencesByKey.computeIfAbsent(key, k -> new ArrayList<>(1)).add(message.seq());
            }
        }
        List<String> duplicates = new ArrayList<>();
        sequencesByKey.forEach((key, sequences) -> {
            if (sequences.size() > 1) {
                duplicates.add(showKey.apply(key) + " at " + FailureReport.sequences(sequences));
            }
        });
        if (!duplicates.isEmpty()) {
            throw report(expected, "it stores these more than once:" + FailureReport.lines(duplicates));
        }
        return this;
    }

    // ---- consumers

    /**
     * Verifies that the stream has exactly these consumers, according to the running server with the most recent
     * metadata.
     *
     * @param names the consumer names in any order, or none to verify that there is no consumer
     * @return this assertion object
     * @throws AssertionError if it has other consumers, or if no running server knows the stream
     */
    public StreamAssert hasConsumers(String... names) {
        List<String> wanted = Arguments.sortedNames(names, "names");
        String expected = "to have the consumers " + wanted;
        List<String> consumers = harness()
                .inspector()
                .assignments()
                .filter(meta -> meta.stream(account(), name()) != null)
                .orElseThrow(() -> report(expected, describeNoLeader()))
                .consumers(account(), name())
                .stream()
                .map(ConsumerAssignment::name)
                .sorted()
                .toList();
        if (!consumers.equals(wanted)) {
            throw report(expected, "it has " + consumers + ".");
        }
        return this;
    }

    private String account() {
        return harness().inspector().account(group());
    }

    private String name() {
        return GroupRef.streamName(group().text());
    }

    private StreamStore store(String expected) {
        return harness()
                .inspector()
                .committingLeader(group())
                .map(SimServer::inspectorOrNull)
                .map(server -> server.stream(account(), name()))
                .map(StreamNode::store)
                .orElseThrow(() -> report(expected, describeNoLeader()));
    }

    private StoredMessage message(long sequence, String expected) {
        Arguments.requireAtLeast(sequence, 1, "sequence");
        StreamStore store = store(expected);
        StoredMessage message = store.get(sequence);
        if (message == null) {
            throw report(
                    expected,
                    sequence > store.lastSeq()
                            ? "it ends at sequence " + store.lastSeq() + "."
                            : "that message is gone.");
        }
        return message;
    }

    private static List<StoredMessage> messages(StreamStore store) {
        List<StoredMessage> messages = new ArrayList<>();
        for (long seq = store.firstSeq(); seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null) {
                messages.add(message);
            }
        }
        return messages;
    }

    /** Formats the beginning of a payload as a quoted string if it is printable ASCII, otherwise in hexadecimal. */
    private static String show(byte @Nullable [] payload) {
        if (payload == null) {
            return "no message";
        }
        byte[] shown = Arrays.copyOf(payload, Math.min(payload.length, MAX_SHOWN_BYTES));
        String text = new String(shown, StandardCharsets.ISO_8859_1);
        boolean isPrintable = text.chars().allMatch(c -> c >= ' ' && c <= '~');
        return (isPrintable ? '"' + text + '"' : "0x" + HexFormat.of().formatHex(shown))
                + (shown.length < payload.length ? "... (" + FailureReport.count(payload.length, "byte") + ")" : "");
    }
}
