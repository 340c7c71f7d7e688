package wavetank.core.server.env;

import java.util.List;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Outbox;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.backup.BackupFormat;
import wavetank.core.kernel.Scheduler;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftHost;
import wavetank.core.raft.RaftProfile;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.store.StoredMessage;

/**
 * The services that the simulator provides to one server: timers, client messaging, Raft nodes and messaging to other
 * servers.
 */
public interface ServerRuntime extends Scheduler, Outbox, RaftHost {
    /** Returns the profile of this process, which is also that of all its Raft nodes. */
    RaftProfile profile();

    /** Sends a message to every other reachable server. */
    void broadcast(SystemMessage message);

    /** Sends a message to one server. The message is lost if the server is unreachable. */
    void send(int server, SystemMessage message);

    /** Publishes the consumer create request of a mirror or source to any client subscribed to its subject. */
    void onSourceConsumerRequested(String account, ApiRequest.ConsumerCreate request);

    /** Publishes a delivery for a mirror or source to any client subscribed to the deliver subject. */
    void onSourceDelivery(String account, String deliverSubject, Delivery delivery);

    /** Reports that a replica has removed a message on purpose. This has no effect on the simulation. */
    void onMessageDiscarded(StreamNode replica, StoredMessage message);

    /** Reports that a replica has been loaded from a backup. This has no effect on the simulation. */
    void onStreamRestored(StreamNode replica);

    /** Returns the codec for stream backups. */
    BackupFormat backupFormat();

    /** Returns the evaluator for the cron expressions of message schedules. */
    CronEvaluator cronEvaluator();

    ServerSockets sockets();

    /** Writes a line to the server log. */
    void log(LogLevel level, String line);

    /** Subscribes a stream leader on this server to its subjects, so that messages on them are routed here. */
    void subscribeStream(String account, List<String> subjects);

    /** Removes subscriptions made with {@link #subscribeStream}. */
    void unsubscribeStream(String account, List<String> subjects);

    /** Publishes an unsolicited report to the subscribers in an account. */
    void publish(String account, String subject, ApiResponse report);

    /** Returns whether {@link #observe} must be called for every advisory. */
    boolean observesAdvisories();

    /** Shows an advisory to the simulator, whether or not its subject has a subscriber. This sends no message. */
    void observe(String account, Advisory advisory);
}
