package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.MILLISECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.Message;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.node.RaftNode;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.raft.storage.WriteKind;
import wavetank.sim.net.Latency;

/**
 * A seeded run of several Raft groups with long idle periods and occasional random actions. Its observable results must
 * be the same whether or not the simulator quiesces idle groups, that is, skips their heartbeats.
 */
final class MostlyIdleRun {
    /**
     * The Raft timeouts and the latencies of a run. With {@link #TINY}, several events frequently occur in the same
     * microsecond.
     */
    enum TimingPreset {
        NORMAL(Latency.lognormal(250, 1_000)),
        SLOW(Latency.uniform(100 * MILLISECOND, 450 * MILLISECOND)),
        FIXED(Latency.fixed(300 * MILLISECOND)),
        TEST_SUITE(Latency.exponential(500, 2_000)),
        TINY(Latency.uniform(1, 40));

        private final Latency latency;

        TimingPreset(Latency latency) {
            this.latency = latency;
        }

        private RaftTimings timings() {
            return switch (this) {
                case NORMAL, SLOW, FIXED -> RaftTimings.PRODUCTION;
                case TEST_SUITE -> RaftTimings.TEST_SUITE;
                case TINY -> new RaftTimings(400, 900, 100, 1_000, 1_000);
            };
        }

        private ClusterSpec.Disk disk() {
            return this == TINY
                    ? new ClusterSpec.Disk(Latency.fixed(1), Latency.uniform(1, 150))
                    : ClusterSpec.Disk.DEFAULT;
        }
    }

    private static final int SERVER_COUNT = 6;
    private static final int ACTION_KIND_COUNT = 17;

    /** Heartbeat interval in µs. */
    private final long heartbeatInterval;

    private final TimingPreset timingPreset;
    private final RandomSource random;
    private final RaftSimulation simulation;
    private final List<RaftSimulationGroup> groups = new ArrayList<>();
    private final List<int[]> cuts = new ArrayList<>();

    /** Events by group, excluding heartbeats and their responses. */
    private final SortedMap<String, List<String>> events = new TreeMap<>();

    /** The full observable state as text, with one element per call of {@link #captureState}. */
    private final List<String> states = new ArrayList<>();

    private final boolean capturesEveryStep;
    private long drawCount;
    private long skippedEvents;

    private MostlyIdleRun(TimingPreset timingPreset, long seed, boolean skipHeartbeats) {
        this.timingPreset = timingPreset;
        this.heartbeatInterval = timingPreset.timings().heartbeat();
        this.random = new RandomSource(seed);
        this.capturesEveryStep = nextRandom(2) == 0;
        this.simulation = new RaftSimulation(new RaftSimulation.Spec(
                seed,
                SERVER_COUNT,
                timingPreset.latency,
                timingPreset.disk(),
                timingPreset.timings(),
                RaftProfile.V2_14_5,
                120 * heartbeatInterval,
                20));
        simulation.skipHeartbeats(skipHeartbeats);

        simulation.setObserver(new EventRecorder());
        if (nextRandom(8) == 0) {
            simulation.useDatagrams();
        }
        groups.add(simulation.addGroup(0b111));
        groups.add(simulation.addGroup(0b011110));
        groups.add(simulation.addGroup(0b111110));
        groups.add(simulation.addGroup(0b1));
        groups.add(simulation.addGroup(0b110001));
        if (nextRandom(4) == 0) {
            RaftSimulationGroup busy = groups.get((int) nextRandom(groups.size()));
            busy.every(
                    nextRandom(heartbeatInterval),
                    (1 + nextRandom(9)) * heartbeatInterval + nextRandom(2),
                    () -> busy.propose(() -> 50));
        }
    }

    /** Records all events that heartbeats do not cause. */
    private final class EventRecorder implements ClusterObserver {
        @Override
        public boolean observesHeartbeats() {
            return false;
        }

        @Override
        public void onLeadershipChange(long now, String group, int server, boolean leader, long term) {
            record(group, now + " " + server + " " + leader + " " + term);
        }

        @Override
        public void onRaftMessage(long now, String group, Message m) {
            boolean isHeartbeat = m.kind == Message.APPEND_RESPONSE
                    || (m.kind == Message.APPEND_ENTRY && m.entries != null && m.entries.entryCount() == 0);
            if (!isHeartbeat) {
                record(
                        group,
                        String.join(
                                " ",
                                now + " kind " + m.kind + " from " + m.from + " to " + m.to,
                                "term " + m.term + " commit " + m.commit + " prev " + m.prevTerm + "/" + m.prevIndex,
                                m.success + " " + m.empty + " " + m.inbox));
            }
        }

        private void record(String group, String event) {
            events.computeIfAbsent(group, name -> new ArrayList<>()).add(event);
        }
    }

    /** Executes a run with {@code steps} rounds of random actions. */
    static MostlyIdleRun execute(TimingPreset timingPreset, long seed, int steps, boolean skipHeartbeats) {
        MostlyIdleRun run = new MostlyIdleRun(timingPreset, seed, skipHeartbeats);
        run.runFor(20 * run.heartbeatInterval);
        for (int i = 0; i < steps; i++) {
            run.step();
            if (run.capturesEveryStep) {
                run.captureState();
            }
        }
        run.captureState();
        return run;
    }

    Map<String, List<String>> events() {
        return events;
    }

    List<String> states() {
        return states;
    }

    /** Resumes simulating the heartbeats of all groups and returns the running nodes. */
    List<RaftNode> unquiesceAndGetNodes() {
        simulation.skipHeartbeats(false);
        List<RaftNode> nodes = new ArrayList<>();
        for (int server = 0; server < SERVER_COUNT; server++) {
            simulation.runtime().membersOf(server).forEach(member -> nodes.add(member.node()));
        }
        captureState();
        return nodes;
    }

    /** Returns the number of events that the simulator skipped because their group was quiesced. */
    long skippedEvents() {
        return skippedEvents;
    }

    private long nextRandom(long bound) {
        return random.below(bound, RandomStream.NEMESIS, 7, drawCount++, 0);
    }

    // ---- actions

    /** Optionally repairs all faults, then injects actions and lets time pass. */
    private void step() {
        if (nextRandom(3) == 0) {
            repairAll();
            simulation.runUntil(simulation.now() + 1 + nextRandom(20 * heartbeatInterval));
        }
        injectActions();
        runFor(1 + nextRandom(new long[] {1, 3, 30, 400}[(int) nextRandom(4)] * heartbeatInterval));
    }

    /**
     * Either performs a random action directly, while the event loop is not running, or schedules one or more actions
     * as events.
     */
    private void injectActions() {
        if (nextRandom(2) == 0) {
            randomAction().run();
            groups.forEach(RaftSimulationGroup::flush);
            return;
        }
        long at = simulation.now() + 1 + nextRandom(3 * heartbeatInterval);
        simulation.loop().at(at, randomAction());
        for (long extraActions = nextRandom(3); extraActions > 0; extraActions--) {
            Runnable next = randomAction();
            simulation.loop().at(simulation.now() + nextRandom(at - simulation.now()), () -> simulation
                    .loop()
                    .at(at, next));
        }
    }

    private Runnable randomAction() {
        int kind = (int) nextRandom(ACTION_KIND_COUNT);
        int server = (int) nextRandom(SERVER_COUNT);
        int otherServer = (server + 1 + (int) nextRandom(SERVER_COUNT - 1)) % SERVER_COUNT;
        RaftSimulationGroup group = groups.get((int) nextRandom(groups.size()));
        long argument = nextRandom(1_000);
        return () -> perform(kind, server, otherServer, group, argument);
    }

    private void repairAll() {
        healAll();
        restartAll();
        reconnectAll();
        for (int from = 0; from < SERVER_COUNT; from++) {
            for (int to = 0; to < SERVER_COUNT; to++) {
                simulation.setLatency(from, to, timingPreset.latency);
            }
        }
        for (RaftSimulationGroup group : groups) {
            for (int server = 0; server < SERVER_COUNT; server++) {
                if (group.runsOn(server)) {
                    group.resumeApply(server);
                }
            }
            group.flush();
        }
    }

    private void runFor(long micros) {
        long until = simulation.now() + micros;
        switch ((int) nextRandom(6)) {
            case 0 ->
                simulation.runUntil(micros / 8, () -> groups.get(0).hasStableLeader() && simulation.now() % 7 == 0);
            case 1 -> {
                for (int i = 0; i < 10; i++) {
                    simulation.step(until);
                }
            }
            default -> {
                // No single-stepping.
            }
        }
        simulation.runUntil(until);
        skippedEvents = Math.max(skippedEvents, simulation.runtime().skippedEvents());
    }

    private void perform(int kind, int server, int otherServer, RaftSimulationGroup group, long argument) {
        switch (kind) {
            case 0, 1 -> group.propose(() -> (int) argument);
            case 2 -> group.stepDown();
            case 3 -> killOrRestart(server);
            case 4 -> restartAll();
            case 5 -> {
                simulation.cut(server, otherServer);
                cuts.add(new int[] {server, otherServer});
            }
            case 6, 7 -> healAll();
            case 8 -> pauseOrResume(server);
            case 9 -> simulation.setLatency(server, otherServer, slowLatency(argument));
            case 10 -> {
                if (simulation.isUp(server) || simulation.isPaused(server)) {
                    simulation.disconnect(server);
                }
            }
            case 11 -> reconnectAll();
            case 12 -> snapshotOrPauseApply(group, server, argument);
            case 13 -> changeMembers(group, server, argument);
            case 14 ->
                simulation.powerOff(
                        server, UnsyncedWritePolicy.values()[(int) argument % UnsyncedWritePolicy.values().length]);
            case 15 -> loseSyncs(group, server);
            default -> captureState();
        }
    }

    private void loseSyncs(RaftSimulationGroup group, int server) {
        RaftStorage storage = group.storage(server);
        if (storage != null) {
            storage.loseSyncs(simulation.now(), WriteKind.LOG, 2);
        }
    }

    /**
     * Returns a fixed or variable latency that can be high enough for a response to arrive after the next heartbeat.
     */
    private Latency slowLatency(long argument) {
        return argument % 2 == 0
                ? Latency.fixed(1 + argument * heartbeatInterval / 1_200)
                : Latency.uniform(1, 1 + argument * heartbeatInterval / 800);
    }

    private void killOrRestart(int server) {
        if (simulation.isUp(server) || simulation.isPaused(server)) {
            simulation.kill(server);
        } else {
            simulation.restart(server);
        }
    }

    private void restartAll() {
        for (int server = 0; server < SERVER_COUNT; server++) {
            if (simulation.isPaused(server)) {
                simulation.resume(server);
            } else if (!simulation.isUp(server)) {
                simulation.restart(server);
            }
        }
    }

    private void reconnectAll() {
        for (int server = 0; server < SERVER_COUNT; server++) {
            if (simulation.isUp(server)) {
                simulation.reconnect(server);
            }
        }
    }

    private void healAll() {
        for (int[] cut : cuts) {
            simulation.heal(cut[0], cut[1]);
        }
        cuts.clear();
    }

    private void pauseOrResume(int server) {
        if (simulation.isPaused(server)) {
            simulation.resume(server);
        } else if (simulation.isUp(server)) {
            simulation.pause(server);
        }
    }

    private static void snapshotOrPauseApply(RaftSimulationGroup group, int server, long argument) {
        if (!group.runsOn(server)) {
            return;
        }
        switch ((int) argument % 4) {
            case 0 -> group.snapshot(server);
            case 1 -> group.pauseApply(server);
            default -> group.resumeApply(server);
        }
    }

    private void changeMembers(RaftSimulationGroup group, int server, long argument) {
        if (group.leader() == RaftView.NO_PEER || !simulation.isUp(server)) {
            return;
        }
        if (argument % 3 == 0) {
            group.removePeer(server);
        } else {
            if (!group.runsOn(server)) {
                group.join(server);
            }
            group.addPeer(server);
        }
    }

    // ---- observable state

    private void captureState() {
        StringBuilder text = new StringBuilder();
        text.append(simulation.now())
                .append(" events ")
                .append(simulation.eventCount())
                .append(" messages ")
                .append(simulation.messageCount());
        text.append(" digest ").append(simulation.digest()).append('\n');
        for (RaftSimulationGroup group : groups) {
            text.append(group.leader())
                    .append(' ')
                    .append(group.electionCount())
                    .append(' ')
                    .append(group.applied());
            text.append(' ').append(group.digest()).append('\n');
            for (int server = 0; server < SERVER_COUNT; server++) {
                if (group.runsOn(server)) {
                    appendState(group.node(server), text);
                }
            }
        }
        states.add(text.toString());
    }

    private void appendState(RaftView node, StringBuilder text) {
        long now = simulation.now();
        text.append(node.self())
                .append(' ')
                .append(node.role())
                .append(" term ")
                .append(node.term());
        text.append(" vote ").append(node.votedFor()).append(" leader ").append(node.leader());
        text.append(" commit ")
                .append(node.commit())
                .append(" last ")
                .append(node.lastTerm())
                .append('/');
        text.append(node.lastIndex()).append(" applied ").append(node.applied()).append(" snapshot ");
        text.append(node.snapshotIndex()).append(" peers ").append(node.peers()).append(" of ");
        text.append(node.clusterSize()).append(" deadline ").append(node.deadline());
        text.append(node.isCurrent(now) ? " current" : "").append(node.isHealthy(now) ? " healthy" : "");
        text.append(node.hasQuorum(now) ? " quorum" : "").append(node.isCatchingUp() ? " catching up" : "");
        text.append(List.of(
                node.startedAt(), node.appliedAt(), node.votesGranted(), node.highestKnownCommit(), node.processed()));
        text.append(List.of(node.firstIndex(), node.logBytes(), node.termAt(node.firstIndex()), node.desiredPeers()));
        text.append(List.of(node.hadLeader(), node.isObserver(), node.isPaused(), node.hasPendingChange()));
        text.append(node.isLeader() ? node.leaderSince() : -1);
        for (int peer = 0; peer < SERVER_COUNT; peer++) {
            text.append(' ')
                    .append(node.lastContact(peer))
                    .append('/')
                    .append(node.replicated(peer))
                    .append('/');
            text.append(node.isPeerCurrent(peer, now));
        }
        text.append('\n');
    }
}
