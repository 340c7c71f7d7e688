package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.sim.model.Rate;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.WorkloadSpec.Common;
import wavetank.sim.model.WorkloadSpec.Consume;
import wavetank.sim.model.WorkloadSpec.DeleteMessages;
import wavetank.sim.model.WorkloadSpec.Get;
import wavetank.sim.model.WorkloadSpec.Publish;
import wavetank.sim.model.WorkloadSpec.Purge;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;

/**
 * Client load that runs in the background whenever virtual time advances. Its clients reconnect to another server when
 * theirs fails, and the invariant checkers see everything that they publish and receive.
 *
 * <pre>{@code
 * cluster.start(Workload.publish("orders.new").ratePerSecond(20).messageSize(64));
 * cluster.start(Workload.consume("ORDERS", "WORKER").batch(10).lasting(Duration.ofSeconds(30)));
 * }</pre>
 *
 * <p>A workload is an immutable value: each option returns a modified copy. An option that does not belong to the kind
 * of workload, such as {@link #batch} for a publisher, throws {@link IllegalStateException}.
 */
public final class Workload {
    /** Stands for the name, account and times, which the cluster supplies when it starts the workload. */
    private static final Common UNBOUND = new Common("", "", 0, OptionalLong.empty());

    private static final Pattern LITERAL_SUBJECT = Pattern.compile("[^\\s.*>]+(\\.[^\\s.*>]+)*+");
    private static final int MAX_COUNT = 100_000;

    /** NATS {@code MAX_PAYLOAD_SIZE}. */
    private static final int MAX_PAYLOAD = 1 << 20;

    private final WorkloadSpec spec;
    private final @Nullable Duration duration;

    private Workload(WorkloadSpec spec, @Nullable Duration duration) {
        this.spec = spec;
        this.duration = duration;
    }

    /**
     * Returns a workload that publishes messages and waits for their acknowledgments. By default, one publisher sends
     * 100 messages of 256 bytes per second, and retries each up to 3 times with a timeout of 5 s.
     *
     * @param subject a subject without wildcards that a stream captures
     * @return the workload
     */
    public static Workload publish(String subject) {
        if (!LITERAL_SUBJECT.matcher(requireNonNull(subject, "subject")).matches()) {
            throw new IllegalArgumentException(
                    "invalid subject '" + subject + "': expected a subject without wildcards, such as orders.new");
        }
        return new Workload(new Publish(UNBOUND, subject, Rate.perSecond(100), 256, 1, 5_000_000, 3), null);
    }

    /**
     * Returns a workload that fetches from a pull consumer continuously. By default, it fetches batches of 100 messages
     * and acknowledges all of them.
     *
     * @param stream the name of the stream
     * @param consumer the name of one of its pull consumers
     * @return the workload
     */
    public static Workload consume(String stream, String consumer) {
        Arguments.requireWord(stream, "stream");
        Arguments.requireWord(consumer, "consumer");
        return new Workload(new Consume(UNBOUND, stream, consumer, 100, 1), null);
    }

    /**
     * Returns a workload that reads stored messages through each server in turn, 10 times per second by default. It
     * uses direct gets if the stream allows them.
     *
     * @param stream the name of the stream
     * @return the workload
     */
    public static Workload read(String stream) {
        return new Workload(new Get(UNBOUND, Arguments.requireWord(stream, "stream"), Rate.perSecond(10)), null);
    }

    /**
     * Returns a workload that purges a stream periodically.
     *
     * @param stream the name of the stream
     * @param interval the time between purges
     * @param keep the number of latest messages that each purge keeps
     * @return the workload
     */
    public static Workload purge(String stream, Duration interval, long keep) {
        Arguments.requireWord(stream, "stream");
        Arguments.requireAtLeast(keep, 0, "keep");
        return new Workload(new Purge(UNBOUND, stream, Arguments.positiveMicros(interval, "interval"), keep), null);
    }

    /**
     * Returns a workload that deletes single messages from a stream, one per second by default.
     *
     * @param stream the name of the stream
     * @return the workload
     */
    public static Workload deleteMessages(String stream) {
        Arguments.requireWord(stream, "stream");
        return new Workload(new DeleteMessages(UNBOUND, stream, Rate.perSecond(1)), null);
    }

    /**
     * Sets the rate of a {@link #publish}, {@link #read} or {@link #deleteMessages} workload. The simulation's cost
     * grows with the rate, so a property with many tries should use a low one.
     *
     * @param rate operations per second of virtual time, across all clients, from 1 to 1,000,000
     * @return a copy with this rate
     */
    public Workload ratePerSecond(int rate) {
        Arguments.requireRange(rate, 1, 1_000_000, "rate");
        Rate perSecond = Rate.perSecond(rate);
        if (spec instanceof Get get) {
            return with(new Get(UNBOUND, get.stream(), perSecond));
        }
        if (spec instanceof DeleteMessages delete) {
            return with(new DeleteMessages(UNBOUND, delete.stream(), perSecond));
        }
        Publish p = as(Publish.class, "ratePerSecond", "publish, read and deleteMessages");
        return publishing(p, perSecond, p.sizeBytes(), p.publishers(), p.ackTimeoutMicros(), p.maxRetries());
    }

    /**
     * Sets the payload size of a {@link #publish} workload.
     *
     * @param bytes the size, from 0 to 1 MiB
     * @return a copy with this size
     */
    public Workload messageSize(int bytes) {
        Arguments.requireRange(bytes, 0, MAX_PAYLOAD, "bytes");
        Publish p = as(Publish.class, "messageSize", "publish");
        return publishing(p, p.rate(), bytes, p.publishers(), p.ackTimeoutMicros(), p.maxRetries());
    }

    /**
     * Sets the number of clients that share the rate of a {@link #publish} workload.
     *
     * @param publishers the number of clients, from 1 to 100,000
     * @return a copy with this number
     */
    public Workload publishers(int publishers) {
        Arguments.requireRange(publishers, 1, MAX_COUNT, "publishers");
        Publish p = as(Publish.class, "publishers", "publish");
        return publishing(p, p.rate(), p.sizeBytes(), publishers, p.ackTimeoutMicros(), p.maxRetries());
    }

    /**
     * Sets how long a {@link #publish} workload waits for an acknowledgment before it retries.
     *
     * @param timeout a positive duration
     * @return a copy with this timeout
     */
    public Workload ackTimeout(Duration timeout) {
        long micros = Arguments.positiveMicros(timeout, "timeout");
        Publish p = as(Publish.class, "ackTimeout", "publish");
        return publishing(p, p.rate(), p.sizeBytes(), p.publishers(), micros, p.maxRetries());
    }

    /**
     * Sets how often a {@link #publish} workload retries a message before it counts the message as failed.
     *
     * @param retries the number of retries, from 0 to 1,000
     * @return a copy with this number
     */
    public Workload retries(int retries) {
        Arguments.requireRange(retries, 0, 1_000, "retries");
        Publish p = as(Publish.class, "retries", "publish");
        return publishing(p, p.rate(), p.sizeBytes(), p.publishers(), p.ackTimeoutMicros(), retries);
    }

    /**
     * Sets the number of messages that a {@link #consume} workload requests per fetch.
     *
     * @param batch the number of messages, from 1 to 100,000
     * @return a copy with this batch size
     */
    public Workload batch(int batch) {
        Arguments.requireRange(batch, 1, MAX_COUNT, "batch");
        Consume c = as(Consume.class, "batch", "consume");
        return with(new Consume(UNBOUND, c.stream(), c.consumer(), batch, c.ackFraction()));
    }

    /**
     * Sets the share of deliveries that a {@link #consume} workload acknowledges. The server redelivers the others.
     *
     * @param percent the share, from 0 to 100
     * @return a copy with this share
     */
    public Workload ackPercent(int percent) {
        Arguments.requireRange(percent, 0, 100, "percent");
        Consume c = as(Consume.class, "ackPercent", "consume");
        return with(new Consume(UNBOUND, c.stream(), c.consumer(), c.batch(), percent / 100.0));
    }

    /**
     * Makes the workload stop by itself.
     *
     * @param duration the virtual time from its start to its end; positive
     * @return a copy with this duration
     */
    public Workload lasting(Duration duration) {
        return new Workload(spec, Arguments.duration(Arguments.positiveMicros(duration, "duration")));
    }

    /** {@return the duration set with {@link #lasting}, or empty if the workload runs until it is stopped} */
    public Optional<Duration> duration() {
        return Optional.ofNullable(duration);
    }

    /** Returns the workload for the harness. The caller derives the end time in {@code common} from the duration. */
    WorkloadSpec toSpec(Common common) {
        if (spec instanceof Publish p) {
            return new Publish(
                    common, p.subject(), p.rate(), p.sizeBytes(), p.publishers(), p.ackTimeoutMicros(), p.maxRetries());
        } else if (spec instanceof Consume c) {
            return new Consume(common, c.stream(), c.consumer(), c.batch(), c.ackFraction());
        } else if (spec instanceof Get g) {
            return new Get(common, g.stream(), g.rate());
        } else if (spec instanceof Purge p) {
            return new Purge(common, p.stream(), p.intervalMicros(), p.keep());
        }
        DeleteMessages d = (DeleteMessages) spec;
        return new DeleteMessages(common, d.stream(), d.rate());
    }

    private Workload publishing(Publish old, Rate rate, int size, int publishers, long ackTimeoutMicros, int retries) {
        return with(new Publish(UNBOUND, old.subject(), rate, size, publishers, ackTimeoutMicros, retries));
    }

    private Workload with(WorkloadSpec changed) {
        return new Workload(changed, duration);
    }

    private <T extends WorkloadSpec> T as(Class<T> type, String option, String kinds) {
        if (!type.isInstance(spec)) {
            throw new IllegalStateException(option + " applies only to " + kinds + " workloads, not to '" + this + "'");
        }
        return type.cast(spec);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Workload that && spec.equals(that.spec) && Objects.equals(duration, that.duration);
    }

    @Override
    public int hashCode() {
        return Objects.hash(spec, duration);
    }

    /** Returns a description such as {@code consume ORDERS > WORKER (batch 10, ack 100%) for 30s}. */
    @Override
    public String toString() {
        return describe() + (duration == null ? "" : " for " + Arguments.format(duration));
    }

    private String describe() {
        if (spec instanceof Publish p) {
            return "publish to " + p.subject() + " (" + p.rate().events() + "/s, size "
                    + SizeFormat.format(p.sizeBytes()) + ", publishers " + p.publishers() + ", ack timeout "
                    + DurationFormat.formatCompact(p.ackTimeoutMicros()) + ", retries " + p.maxRetries() + ")";
        } else if (spec instanceof Consume c) {
            return "consume " + c.stream() + " > " + c.consumer() + " (batch " + c.batch() + ", ack "
                    + Math.round(c.ackFraction() * 100) + "%)";
        } else if (spec instanceof Get g) {
            return "read " + g.stream() + " (" + g.rate().events() + "/s)";
        } else if (spec instanceof Purge p) {
            return "purge " + p.stream() + " (every " + DurationFormat.formatCompact(p.intervalMicros()) + ", keep "
                    + p.keep() + ")";
        }
        DeleteMessages d = (DeleteMessages) spec;
        return "delete messages from " + d.stream() + " (" + d.rate().events() + "/s)";
    }
}
