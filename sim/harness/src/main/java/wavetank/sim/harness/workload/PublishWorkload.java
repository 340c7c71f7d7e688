package wavetank.sim.harness.workload;

import static wavetank.core.kernel.Micros.MILLISECOND;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.cluster.client.ResponseListener;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.model.WorkloadSpec;

/** A workload that publishes at a fixed rate, retries on failure, and counts acknowledgments and errors. */
public final class PublishWorkload implements WorkloadDriver {
    private static final long RETRY_DELAY = 250 * MILLISECOND;

    /** One publishing client. Publisher k first connects to server k modulo the number of servers. */
    private final class Publisher {
        final int number;
        final ReconnectingClient connection;
        long publishedCount;

        /** Messages published while disconnected. They are sent after reconnecting, as client libraries do. */
        private final Deque<PendingPublish> buffered = new ArrayDeque<>();

        Publisher(int number) {
            this.number = number;
            int preferredServer = number % context.cluster().servers().size();
            this.connection = new ReconnectingClient(context, spec.common(), "publisher", preferredServer, this::flush);
        }

        private void flush(SimClient client) {
            while (!buffered.isEmpty()) {
                buffered.remove().write(client);
            }
        }

        /**
         * Returns the time in µs that publishing the messages so far takes at the configured rate. A restarted workload
         * resumes its schedule from this offset.
         */
        long elapsedScheduleMicros() {
            return spec.rate().dueMicros(publishedCount * publishers.size());
        }

        /**
         * Returns the virtual time (µs) of this publisher's next message. Messages are assigned to publishers
         * round-robin.
         */
        long nextDueAt() {
            return startedAt + spec.rate().dueMicros(publishedCount * publishers.size() + number);
        }

        void scheduleNext() {
            int scheduledStart = startCount;
            context.cluster().loop().at(nextDueAt(), () -> {
                if (running && scheduledStart == startCount) {
                    publishNext();
                }
            });
        }

        private void publishNext() {
            new PendingPublish(this, (number + 1) + "-" + ++publishedCount).send();
            scheduleNext();
        }
    }

    /** A message that has been neither acknowledged nor abandoned. */
    private final class PendingPublish implements ResponseListener {
        final Publisher publisher;
        final String id;
        final long firstSentAt = context.cluster().now();
        int attempts;
        int retryGeneration;
        long requestId;

        @Nullable
        SimClient sendingClient;

        boolean finished;

        PendingPublish(Publisher publisher, String id) {
            this.publisher = publisher;
            this.id = id;
            inFlightCount++;
        }

        void send() {
            if (finished) {
                return;
            }
            attempts++;
            SimClient client = publisher.connection.currentOrNull();
            if (client == null) {
                publisher.buffered.add(this);
            } else {
                write(client);
            }
            int attempt = attempts;
            context.cluster().loop().at(context.cluster().now() + spec.ackTimeoutMicros(), () -> {
                if (!finished && attempt == attempts) {
                    retryOrFail();
                }
            });
        }

        void write(SimClient client) {
            sendingClient = client;
            Headers headers = Headers.of("Nats-Msg-Id", spec.name() + "-" + id);
            requestId = client.request(spec.subject(), headers, Payload.sized(id, spec.sizeBytes()), this);
        }

        private void retryOrFail() {
            cancelRequest();
            if (attempts > spec.maxRetries()) {
                finished = true;
                inFlightCount--;
                errorCount++;
                return;
            }
            int generation = ++retryGeneration;
            context.cluster().loop().at(context.cluster().now() + RETRY_DELAY, () -> {
                if (generation == retryGeneration) {
                    send();
                }
            });
        }

        private void cancelRequest() {
            SimClient client = sendingClient;
            if (client != null) {
                client.cancelRequest(requestId);
                sendingClient = null;
            }
            publisher.buffered.remove(this);
        }

        @Override
        public void onResponse(Headers headers, Payload payload) {
            if (finished) {
                return;
            }
            ApiResponse response = ResponseReader.read(payload);
            if (response instanceof ApiResponse.PubAck) {
                finished = true;
                inFlightCount--;
                cancelRequest();
                latencies.add(context.cluster().now() - firstSentAt);
            } else {
                retryOrFail();
            }
        }

        @Override
        public void onNoResponders() {
            if (!finished) {
                retryOrFail();
            }
        }
    }

    private final RunContext context;
    private final WorkloadSpec.Publish spec;
    private final List<Publisher> publishers = new ArrayList<>();
    private final LongList latencies = new LongArrayList();
    private boolean running;

    /** Number of starts so far. A timer from before the latest start is ignored. */
    private int startCount;

    private long startedAt;
    private long inFlightCount;
    private long errorCount;

    PublishWorkload(RunContext context, WorkloadSpec.Publish spec) {
        this.context = context;
        this.spec = spec;
        for (int i = 0; i < spec.publishers(); i++) {
            publishers.add(new Publisher(i));
        }
    }

    @Override
    public WorkloadSpec.Publish spec() {
        return spec;
    }

    @Override
    public void start() {
        if (running) {
            return;
        }
        running = true;
        startCount++;
        startedAt = context.cluster().now() - publishers.get(0).elapsedScheduleMicros();
        for (Publisher publisher : publishers) {
            publisher.connection.open();
            publisher.scheduleNext();
        }
    }

    @Override
    public void stop() {
        running = false;
        publishers.forEach(publisher -> publisher.connection.stopReconnecting());
    }

    @Override
    public boolean isDone() {
        return startCount > 0 && !running && inFlightCount == 0;
    }

    boolean isIdle() {
        return inFlightCount == 0;
    }

    long ackedCount() {
        return latencies.size();
    }

    long errorCount() {
        return errorCount;
    }

    /** Returns the times in µs from first attempt to PubAck, in order of acknowledgment. */
    public LongList latencies() {
        return latencies;
    }
}
