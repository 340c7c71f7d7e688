package wavetank.sim.check;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.sim.check.raft.RaftChecker;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.RaftSimulation;
import wavetank.sim.cluster.RaftSimulationGroup;
import wavetank.sim.net.Latency;

/**
 * Runs a fault schedule on one simulated Raft group with the checkers enabled. The fault phase lasts at least five
 * virtual minutes. Unless data was lost, all faults are then healed and the group must converge.
 */
final class FaultScheduleRunner {
    private static final long MIN_FAULT_DURATION = 5 * MINUTE;
    private static final int SNAPSHOT_INTERVAL = 40;

    /** Time allowed for electing a leader: ten failed election rounds plus network delay. */
    private static final long LEADER_TIMEOUT = 182 * SECOND;

    /** Time allowed for catching up once there is a leader. */
    private static final long CATCHUP_TIMEOUT = 150 * SECOND;

    /**
     * If the term increases by more than this during the catch-up timeout, the cause is taken to be competing
     * candidates rather than a stuck member.
     */
    private static final int LIVELOCK_TERMS = 20;

    /** Time after which no message from a killed server is still in flight. */
    private static final long MAX_MESSAGE_DELAY = 4 * SECOND;

    /** The name of the simulation's first group. */
    private static final String GROUP = "G0";

    static final String BLOCKED_BY_OWN_CHANGE = "; blocked by its own in-flight membership change: peer ";

    /** The disk latencies, pinned here so that a change of the defaults does not change what a seed produces. */
    private static final ClusterSpec.Disk DISK =
            new ClusterSpec.Disk(Latency.fixed(30), Latency.lognormal(1_000, 8_000));

    private static final Latency LAN = Latency.lognormal(250, 1_000);
    private static final Latency DATAGRAMS = Latency.exponential(0, 150_000);
    private static final Latency SLOW = Latency.uniform(300_000, 500_000);
    private static final List<UnsyncedWritePolicy> UNSYNCED_WRITE_POLICIES = List.of(UnsyncedWritePolicy.values());
    private static final long MAX_UNEVEN_LATENCY = 2 * SECOND;

    private final RaftFaultSchedule schedule;
    private final Set<Invariant> checkedInvariants;
    private final RaftChecker checker;
    private final RaftSimulation simulation;
    private final RaftSimulationGroup group;
    private final RandomSource random;
    private final List<Violation> violations = new ArrayList<>();
    private final int servers;

    /** The directed links that are cut, indexed by sender and receiver. */
    private final boolean[][] cut;

    private final boolean[] appliesPaused;
    private RaftFaultSchedule.NetworkProfile network;
    private double lossRate;
    private boolean dataLost;
    private long lossDrawCount;

    private FaultScheduleRunner(RaftFaultSchedule schedule, Set<Invariant> checkedInvariants) {
        this.schedule = schedule;
        this.network = schedule.network();
        this.checkedInvariants = checkedInvariants;
        this.servers = schedule.peers() + RaftFaultSchedule.SPARE_SERVERS;
        this.random = new RandomSource(schedule.seed());
        this.cut = new boolean[servers][servers];
        this.appliesPaused = new boolean[servers];
        this.simulation = new RaftSimulation(new RaftSimulation.Spec(
                schedule.seed(),
                servers,
                LAN,
                DISK,
                RaftTimings.PRODUCTION,
                schedule.profile(),
                schedule.profile().syncsEveryWrite() ? 0 : 2 * MINUTE,
                SNAPSHOT_INTERVAL));
        List<String> names =
                IntStream.rangeClosed(1, servers).mapToObj(i -> "n" + i).toList();
        this.checker = new RaftChecker(
                new CheckerConfig(names, List.of(schedule.profile()), Set.of(), 1, () -> true, () -> false), this::add);
        simulation.setObserver(checker);
        simulation.setMessageFilter((now, message) ->
                lossRate > 0 && random.uniformDouble(RandomStream.CLIENT, 0, 0, lossDrawCount++) < lossRate);
        applyNetworkProfile();
        if (network == RaftFaultSchedule.NetworkProfile.DATAGRAMS) {
            simulation.useDatagrams();
        }
        this.group = simulation.addGroup((1L << schedule.peers()) - 1);
    }

    /** Runs the schedule and returns the violations of the first event that had any. */
    static List<Violation> run(RaftFaultSchedule schedule) {
        return run(schedule, EnumSet.allOf(Invariant.class));
    }

    /** Runs the schedule with only the given invariants checked. */
    static List<Violation> run(RaftFaultSchedule schedule, Set<Invariant> checkedInvariants) {
        FaultScheduleRunner runner = new FaultScheduleRunner(schedule, checkedInvariants);
        runner.execute();
        return runner.violations;
    }

    private void add(Violation violation) {
        if (checkedInvariants.contains(violation.invariant())) {
            violations.add(violation);
        }
    }

    private void applyNetworkProfile() {
        for (int from = 0; from < servers; from++) {
            for (int to = 0; to < servers; to++) {
                simulation.setLatency(from, to, baseLatency(from, to));
            }
        }
    }

    private Latency baseLatency(int from, int to) {
        return switch (network) {
            case LAN -> LAN;
            case SLOW -> SLOW;
            case DATAGRAMS -> DATAGRAMS;
            case UNEVEN -> Latency.fixed(1 + random.below(MAX_UNEVEN_LATENCY, RandomStream.LATENCY, from, to, 0));
        };
    }

    private void execute() {
        advance(5 * SECOND);
        for (RaftFaultSchedule.Step step : schedule.steps()) {
            applyStep(step);
            group.flush();
            advance(step.millis() * MILLISECOND);
            if (!violations.isEmpty()) {
                return;
            }
        }
        advance(MIN_FAULT_DURATION - simulation.now());
        if (violations.isEmpty() && !dataLost) {
            checkLiveness();
        }
    }

    /** Advances virtual time, stopping early at a violation. */
    private void advance(long micros) {
        if (micros > 0) {
            simulation.runUntil(micros, () -> !violations.isEmpty());
        }
    }

    // ---- steps

    private void applyStep(RaftFaultSchedule.Step step) {
        int server = step.serverSelector() % servers;
        int otherServer = step.argument() % servers;
        switch (step.kind()) {
            case KILL -> kill(server);
            case KILL_LEADER -> {
                if (hasLeader()) {
                    kill(group.leader());
                }
            }
            case RESTART -> {
                kill(server);
                start(server);
            }
            case START -> start(server);
            case START_ALL -> startAll();
            case PAUSE -> pause(server);
            case RESUME -> resume(server);
            case CUT -> cut(server, otherServer);
            case PARTITION -> partition(step.argument());
            case HEAL -> heal();
            case SLOW -> slowDownLink(server, otherServer, step.serverSelector());
            case LOSE_MESSAGES -> lossRate = step.argument() / 200.0;
            default -> applyGroupStep(step, server);
        }
    }

    private void applyGroupStep(RaftFaultSchedule.Step step, int server) {
        switch (step.kind()) {
            case PROPOSE -> propose(server, step.argument());
            case PROPOSE_ON_ALL_LEADERS -> proposeOnAllLeaders();
            case STEP_DOWN -> group.stepDown(server);
            case SNAPSHOT -> {
                if (isActive(server)) {
                    group.snapshot(server);
                }
            }
            case PAUSE_APPLY -> {
                if (isActive(server)) {
                    appliesPaused[server] = true;
                    group.pauseApply(server);
                }
            }
            case RESUME_APPLY -> resumeApply(server);
            case ADD -> add(server);
            case REMOVE -> {
                if (hasLeader()) {
                    group.removePeer(server);
                }
            }
            default -> applyDiskStep(step, server);
        }
    }

    private void applyDiskStep(RaftFaultSchedule.Step step, int server) {
        switch (step.kind()) {
            case WIPE -> wipe(server);
            case CORRUPT_SNAPSHOT -> corruptSnapshot(server);
            case POWER_OFF ->
                dataLost |= simulation.powerOff(
                        server, UNSYNCED_WRITE_POLICIES.get(step.argument() % UNSYNCED_WRITE_POLICIES.size()));
            default -> throw new AssertionError(step);
        }
    }

    private boolean isActive(int server) {
        return simulation.isUp(server) && group.runsOn(server);
    }

    private boolean hasLeader() {
        int leader = group.leader();
        return leader != RaftView.NO_PEER && isActive(leader);
    }

    private void kill(int server) {
        if (simulation.isUp(server) || simulation.isPaused(server)) {
            simulation.kill(server);
            appliesPaused[server] = false;
        }
    }

    private void start(int server) {
        if (!simulation.isUp(server) && !simulation.isPaused(server)) {
            simulation.restart(server);
        }
    }

    private void startAll() {
        for (int server = 0; server < servers; server++) {
            start(server);
        }
    }

    private void pause(int server) {
        if (simulation.isUp(server)) {
            simulation.pause(server);
        }
    }

    private void resume(int server) {
        if (simulation.isPaused(server)) {
            simulation.resume(server);
        }
    }

    private void cut(int from, int to) {
        if (from != to && !cut[from][to]) {
            cut[from][to] = true;
            simulation.cut(from, to);
        }
    }

    private void partition(int sideBitmask) {
        for (int from = 0; from < servers; from++) {
            for (int to = 0; to < servers; to++) {
                if (((sideBitmask >>> from ^ sideBitmask >>> to) & 1) != 0) {
                    cut(from, to);
                }
            }
        }
    }

    private void heal() {
        lossRate = 0;
        applyNetworkProfile();
        for (int from = 0; from < servers; from++) {
            for (int to = 0; to < servers; to++) {
                if (cut[from][to]) {
                    cut[from][to] = false;
                    simulation.heal(from, to);
                }
            }
        }
    }

    private void slowDownLink(int from, int to, long latencySteps) {
        if (from != to) {
            simulation.setLatency(from, to, Latency.fixed(latencySteps * 50 * MILLISECOND));
        }
    }

    private void propose(int server, int count) {
        if (isActive(server)) {
            for (int i = 0; i <= count % 8; i++) {
                group.propose(server, new Payload(simulation.now(), i));
            }
        }
    }

    private void proposeOnAllLeaders() {
        for (int server = 0; server < servers; server++) {
            if (isActive(server) && group.node(server).isLeader()) {
                group.propose(server, new Payload(simulation.now(), server));
            }
        }
    }

    private record Payload(long at, int number) implements wavetank.core.raft.log.Operation {
        @Override
        public int size() {
            return 100;
        }
    }

    private void resumeApply(int server) {
        if (appliesPaused[server] && isActive(server)) {
            appliesPaused[server] = false;
            group.resumeApply(server);
        }
    }

    private void add(int server) {
        if (hasLeader() && simulation.isUp(server)) {
            if (!group.runsOn(server)) {
                group.join(server);
            }
            group.addPeer(server);
        }
    }

    /** Wipes a server's disk, provided that all other members are up to date and form a quorum without it. */
    private void wipe(int server) {
        if (othersFormHealthyQuorum(server)) {
            dataLost = true;
            kill(server);
            advance(MAX_MESSAGE_DELAY);
            simulation.wipe(server);
            simulation.restart(server);
        }
    }

    private void corruptSnapshot(int server) {
        if (othersFormHealthyQuorum(server)) {
            dataLost = true;
            kill(server);
            advance(MAX_MESSAGE_DELAY);
            RaftStorage storage = group.storage(server);
            if (storage != null) {
                storage.corruptSnapshot();
            }
            simulation.restart(server);
        }
    }

    private boolean othersFormHealthyQuorum(int server) {
        if (!hasLeader() || group.leader() == server) {
            return false;
        }
        RaftView leader = group.node(group.leader());
        int healthy = 0;
        for (int other = 0; other < servers; other++) {
            boolean member = (leader.peers() >>> other & 1) != 0;
            if (other == server || !member) {
                continue;
            }
            if (!isActive(other) || group.node(other).commit() < leader.commit()) {
                return false;
            }
            healthy++;
        }
        return healthy >= leader.quorumSize();
    }

    // ---- liveness

    /** Heals all faults, then checks that a leader is elected (L1) and all members catch up (L2). */
    private void checkLiveness() {
        heal();
        for (int server = 0; server < servers; server++) {
            resume(server);
            start(server);
            resumeApply(server);
        }
        group.flush();
        if (!runUntil(LEADER_TIMEOUT, this::hasLeader)) {
            reportNoLeader();
            return;
        }
        group.propose(new Payload(simulation.now(), 0));
        group.flush();
        long term = highestTerm();
        if (runUntil(CATCHUP_TIMEOUT, this::allMembersCaughtUp)
                || (highestTerm() > term + LIVELOCK_TERMS && convergesOnLan())) {
            return;
        }
        if (hasLeader()) {
            report(Invariant.L2, "all members current within " + CATCHUP_TIMEOUT / SECOND + " s", appliedIndexes());
        } else {
            reportNoLeader();
        }
    }

    private long highestTerm() {
        return IntStream.range(0, servers)
                .filter(this::isActive)
                .mapToLong(server -> group.node(server).term())
                .max()
                .orElse(0);
    }

    /**
     * Switches to LAN latencies and returns whether the group then converges. On very slow links, a member that rejects
     * a vote request starts its own election before it learns the winner, so the two members with the longest logs can
     * force each other to step down for minutes. Real servers do the same (see sim/conformance/membership).
     */
    private boolean convergesOnLan() {
        if (network == RaftFaultSchedule.NetworkProfile.LAN) {
            return false;
        }
        network = RaftFaultSchedule.NetworkProfile.LAN;
        applyNetworkProfile();
        return runUntil(CATCHUP_TIMEOUT, this::allMembersCaughtUp);
    }

    /**
     * Reports a violation of "leader exists" (L1). This also covers the case in which a former leader is resumed,
     * briefly appears to be the leader, and then steps down.
     */
    private void reportNoLeader() {
        report(Invariant.L1, "a leader within " + LEADER_TIMEOUT / SECOND + " s", "none" + describeBlockedMembers());
    }

    /**
     * Returns whether {@code goal} is reached in time. A violation also ends the wait, since later failures would be
     * its consequences.
     */
    private boolean runUntil(long micros, BooleanSupplier goal) {
        return simulation.runUntil(micros, () -> goal.getAsBoolean() || !violations.isEmpty());
    }

    /**
     * Lists the members whose own removal is not yet committed. On nats-server 2.14.5 they never start an election,
     * even if no other member's log is recent enough to win one.
     */
    private String describeBlockedMembers() {
        StringBuilder text = new StringBuilder();
        for (int server = 0; server < servers; server++) {
            if (isActive(server) && group.node(server).hasPendingChange(server)) {
                text.append(BLOCKED_BY_OWN_CHANGE).append(server);
            }
        }
        return text.toString();
    }

    private boolean allMembersCaughtUp() {
        if (!hasLeader()) {
            return false;
        }
        RaftView leader = group.node(group.leader());
        boolean current = leader.applied() == leader.lastIndex();
        for (int server = 0; server < servers; server++) {
            boolean member = (leader.peers() >>> server & 1) != 0;
            current &= !member || (isActive(server) && group.node(server).applied() == leader.applied());
        }
        return current;
    }

    private String appliedIndexes() {
        StringBuilder text = new StringBuilder();
        for (int server = 0; server < servers; server++) {
            text.append(isActive(server) ? group.node(server).applied() : -1).append(' ');
        }
        return text.toString();
    }

    private void report(Invariant invariant, String expected, String actual) {
        Severity severity = checker.severity(GROUP, invariant);
        add(new Violation(invariant, severity, simulation.now(), GROUP, List.of(), expected, actual));
    }
}
