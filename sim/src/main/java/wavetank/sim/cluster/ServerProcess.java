package wavetank.sim.cluster;

import java.util.List;
import wavetank.core.api.Advisory;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Delivery;
import wavetank.core.api.Headers;
import wavetank.core.api.Inbox;
import wavetank.core.api.Payload;
import wavetank.core.backup.BackupFormat;
import wavetank.core.kernel.RandomSource;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftNode;
import wavetank.core.raft.RaftOptions;
import wavetank.core.raft.RaftStorage;
import wavetank.core.raft.RaftTimings;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.ServerWorld;
import wavetank.core.server.SystemMessage;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.json.AdvisoryJson;
import wavetank.sim.json.ResponseWriter;
import wavetank.sim.loop.EventLoop;

/** One run of a server on its machine: the world as that server sees it. What it scheduled dies with it. */
final class ServerProcess implements ServerWorld {
    private final SimCluster cluster;
    private final SimServer machine;
    private final int incarnation;
    private final Groups groups;
    private final RandomSource random;
    private final RaftTimings timings;
    private JetStreamServer server;
    private final long startedAt;
    private final MachineSockets sockets;
    private final CopyTraffic copies;
    private boolean connected;

    /** Whether the loops of its nodes run. */
    private boolean looping;

    @SuppressWarnings("NullAway.Init") // run() comes before anything else
    ServerProcess(SimCluster cluster, SimServer machine, Groups groups, RandomSource random, RaftTimings timings) {
        this.cluster = cluster;
        this.machine = machine;
        this.incarnation = machine.nextIncarnation();
        this.groups = groups;
        this.random = random;
        this.timings = timings;
        this.startedAt = groups.now();
        this.sockets = new MachineSockets(cluster, machine);
        this.copies = new CopyTraffic(cluster, machine.index());
    }

    void run(JetStreamServer newServer) {
        server = newServer;
        machine.started(this);
        if (cluster.servers().size() == 1) {
            after(ServiceTimes.BOOT, this::startLoops);
        }
        server.start();
    }

    JetStreamServer server() {
        return server;
    }

    boolean isAlive() {
        return machine.incarnation() == incarnation && machine.isRunning();
    }

    /** The first connection to another server lets the nodes run. */
    void connectedTo(SimServer other) {
        sockets.connectedTo(other);
        if (!connected) {
            connected = true;
            long waiting = Math.max(0, now() - startedAt - ServiceTimes.BOOT);
            long sinceLook = waiting % ServiceTimes.ROUTING_POLL;
            after(sinceLook == 0 ? 0 : ServiceTimes.ROUTING_POLL - sinceLook, this::startLoops);
        }
        server.routeUp(other.index(), other.cluster());
    }

    void disconnectedFrom(SimServer other) {
        server.routeDown(other.index());
        cluster.router(machine.index()).reachChanged();
    }

    private void startLoops() {
        looping = true;
        for (GroupMember member : groups.membersOf(machine.index())) {
            if (member.isMade()) {
                member.startRunning();
            }
        }
    }

    // ---- time

    @Override
    public long now() {
        return groups.now();
    }

    @Override
    public void after(long micros, Runnable task) {
        cluster.loop().at(now() + micros, () -> whenAwake(task));
    }

    /** Does something in this process: now, when it wakes up, or never if it has ended. */
    void whenAwake(Runnable task) {
        if (!isAlive()) {
            return;
        }
        if (machine.isPaused()) {
            machine.backlog(EventLoop.task(() -> whenAwake(task)));
        } else {
            CrashPoints.act(task);
        }
    }

    // ---- others

    @Override
    public void broadcast(SystemMessage message) {
        for (SimServer other : cluster.servers()) {
            if (other != machine) {
                send(other.index(), message);
            }
        }
    }

    @Override
    public void send(int to, SystemMessage message) {
        cluster.mail().sendSystem(machine.index(), to, message);
    }

    @Override
    public void askedForCopy(String account, ApiRequest.ConsumerCreate request) {
        copies.asked(account, request);
    }

    @Override
    public void fedCopy(String account, String deliverSubject, Delivery delivery) {
        copies.fed(account, deliverSubject, delivery);
    }

    @Override
    public void reply(Inbox to, ApiResponse response) {
        if (groups.crashes().isDoomed(machine.index())) {
            return;
        }
        if (response instanceof ApiResponse.PubAck ack && groups.isWatched()) {
            groups.observer().acknowledges(now(), machine.index(), cluster.accountOf(to), to, ack);
        } else if (isLookedUp(response) && groups.isWatched()) {
            groups.observer().looksUp(now(), machine.index(), to);
        }
        cluster.reply(machine.index(), to, response);
    }

    @Override
    public boolean deliver(Inbox to, Delivery delivery) {
        if (groups.isWatched() && delivery.consumer().isEmpty()) {
            groups.observer().looksUp(now(), machine.index(), to);
        } else if (groups.isWatched()) {
            groups.observer().givesOut(now(), machine.index(), cluster.accountOf(to), delivery);
        }
        return cluster.deliver(machine.index(), to, delivery);
    }

    private static boolean isLookedUp(ApiResponse response) {
        return response instanceof ApiResponse.StoredMessage
                || response instanceof ApiResponse.Failed failed
                        && failed.error().equals(ApiErrors.NO_MESSAGE_FOUND);
    }

    @Override
    public Inbox inbox(String account, String subject) {
        return cluster.inbox(machine.index(), account, subject);
    }

    @Override
    public boolean isAwaited(Listening where) {
        return cluster.isAwaited(machine.index(), where);
    }

    @Override
    public void listeningChanged(String account, List<String> subjects) {
        cluster.listeningChanged(machine.index(), account, subjects);
    }

    @Override
    public void watch(Listening where, Runnable changed) {
        cluster.router(machine.index()).watch(where, changed);
    }

    @Override
    public void unwatch(Listening where, Runnable changed) {
        cluster.router(machine.index()).unwatch(where, changed);
    }

    @Override
    public BackupFormat backupFormat() {
        return new BackupArchive();
    }

    @Override
    public MachineSockets sockets() {
        return sockets;
    }

    @Override
    public boolean hasGateways() {
        String own = machine.spec().cluster();
        return cluster.servers().stream()
                .anyMatch(other -> !other.spec().cluster().equals(own));
    }

    @Override
    public boolean isConnected(Inbox to) {
        return cluster.isConnected(machine.index(), to);
    }

    @Override
    public boolean isHeard(String account, String subject) {
        return cluster.isHeard(machine.index(), account, subject);
    }

    @Override
    public void publish(String account, Advisory.Notice notice) {
        cluster.publish(machine.index(), account, notice.advisory().subject(), AdvisoryJson.write(notice));
    }

    @Override
    public void publish(String account, String subject, Headers headers, Payload payload) {
        cluster.publish(machine.index(), account, subject, headers, payload);
    }

    @Override
    public void publish(String account, String subject, ApiResponse report) {
        cluster.publish(machine.index(), account, subject, ResponseWriter.write(report));
    }

    @Override
    public void log(LogLevel level, String line) {
        groups.observer().logged(now(), machine.name(), level, line);
    }

    // ---- RAFT

    @Override
    public RaftMember startMember(Start start, RaftDriver driver) {
        Group group = groups.group(start.group());
        RaftStorage storage = machine.storage(start.group());
        boolean isNew = storage == null;
        if (storage == null) {
            storage = RaftStorage.bootstrap(start.bootstrapPeers(), start.bootstrapSize());
            machine.putStorage(now(), start.group(), storage, start.file());
        } else {
            storage.mendPeers(start.bootstrapPeers(), start.bootstrapSize());
        }
        RaftOptions options = new RaftOptions(
                group.id,
                machine.index(),
                machine.profile(),
                timings,
                start.recovering(),
                start.scaleUp(),
                start.observer());
        RaftNode node = new RaftNode(options, storage, random);
        GroupMember member = new GroupMember(group, machine, node, driver);
        assert group.member(machine.index()) == null : member + " runs already";
        groups.add(member);
        RaftSink sink = groups.sink();
        sink.turn(member);
        node.start(now(), sink);
        if (isNew) {
            make(member);
        } else if (looping) {
            member.startRunning();
        }
        return member;
    }

    /** The files of a new member come into being: until then it hears nothing. */
    private void make(GroupMember member) {
        member.beginMaking();
        after(groups.disk().sync(member) + ServiceTimes.NEW_FILES, () -> {
            member.endMaking();
            if (looping) {
                member.startRunning();
            }
        });
    }

    @Override
    public int members() {
        return machine.members();
    }

    @Override
    public boolean hasStorage(String group) {
        return machine.storage(group) != null;
    }

    @Override
    public void deleteStorage(String group) {
        machine.deleteStorage(group);
    }
}
