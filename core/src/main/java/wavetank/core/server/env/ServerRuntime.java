package wavetank.core.server.env;

import java.util.List;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Outbox;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.backup.BackupFormat;
import wavetank.core.kernel.Scheduler;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftHost;

/** The world as one server sees it: timers, clients, its RAFT nodes, the other servers. */
public interface ServerRuntime extends Scheduler, Outbox, RaftHost {
    /** To every server that can be reached. */
    void broadcast(SystemMessage message);

    /** To one server; lost if it cannot be reached. */
    void send(int server, SystemMessage message);

    /** A mirror or source here has asked for the consumer that is to feed it: clients may listen to that. */
    void onSourceConsumerRequested(String account, ApiRequest.ConsumerCreate request);

    /** A mirror or source that listens on that subject has been sent something: clients may listen there, too. */
    void onSourceDelivery(String account, String deliverSubject, Delivery delivery);

    /** What backups of streams look like. */
    BackupFormat backupFormat();

    /** Its connections. */
    ServerSockets sockets();

    /** A line of the server's log. */
    void log(LogLevel level, String line);

    /** A stream that is led here has begun to listen on these subjects, or has ceased to. */
    void onInterestChanged(String account, List<String> subjects);

    /** A report that nobody has asked for, to the clients of an account that listen. */
    void publish(String account, String subject, ApiResponse report);
}
