package wavetank.testkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Placement;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.FileRegion;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.PartitionShape;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.topology.ServerProfile;

/** Tests actions, targets and schedules: as values, and performed on a cluster. */
class ClusterActionTest {
    private static final GroupTarget ORDERS = GroupTarget.stream("ORDERS");
    private static final Target N1 = Target.server("n1");

    private static Cluster clusterWithOrders(ClusterTopology topology) {
        Cluster cluster = Cluster.builder().topology(topology).seed(1).build();
        cluster.addStream("ORDERS", Math.min(3, topology.maxReplicas()), "orders.>");
        return cluster;
    }

    private static List<String> select(Cluster cluster, Target target) {
        return new TargetResolver(cluster.driver())
                .select(target).stream().map(SimServer::name).toList();
    }

    private static List<String> recorded(Cluster cluster) {
        return cluster.harness().recording().stream()
                .map(entry -> entry.action().text())
                .toList();
    }

    @Test
    void targetsSelectServersByPositionTagAndRole() {
        Cluster cluster = clusterWithOrders(ClusterTopology.ofServers(5).withZones(2));
        StreamHandle orders = cluster.stream("ORDERS");
        ConsumerHandle worker = orders.addConsumer("WORKER");

        assertThat(select(cluster, Target.server(7))).containsExactly("n3");
        assertThat(select(cluster, Target.minority(4))).containsExactly("n5", "n1");
        assertThat(select(cluster, Target.majority(Integer.MAX_VALUE))).containsExactly("n3", "n4", "n5");
        assertThat(select(cluster, Target.tagged("az:2"))).containsExactly("n2", "n4");
        assertThat(select(cluster, Target.allExcept(Target.servers("n1", "n2").and(N1))))
                .containsExactly("n3", "n4", "n5");
        assertThat(select(cluster, Target.cluster(3))).isEqualTo(cluster.servers());
        assertThat(select(cluster, Target.leaderOf(GroupTarget.stream(9))))
                .containsExactly(orders.leader().orElseThrow());
        assertThat(select(cluster, Target.leaderOf(GroupTarget.consumer(4))))
                .containsExactly(worker.leader().orElseThrow());
        assertThat(select(cluster, Target.followersOf(ORDERS))).hasSameElementsAs(orders.followers());
        assertThat(select(cluster, Target.followerOf(ORDERS, 0).and(Target.followerOf(ORDERS, 3))))
                .hasSameElementsAs(orders.followers());
        assertThat(select(cluster, Target.replicasOf(GroupTarget.consumer("ORDERS", "WORKER"))))
                .hasSameElementsAs(orders.peers());
    }

    @Test
    void everyFaultOfScenariosHasFactoryThatApplies() {
        Target down = Target.server("n2-c2");
        Target one = Target.server(0);
        FaultSchedule schedule = FaultSchedule.of(
                ClusterAction.stepDown(ORDERS),
                ClusterAction.partition(List.of(one, Target.minority(0))),
                ClusterAction.partition(PartitionShape.BRIDGE),
                ClusterAction.isolate(one, Direction.TO, PartitionMode.RESET),
                ClusterAction.cutGateway(Target.cluster("C1"), down, Direction.BOTH),
                ClusterAction.slowLinks(one, ofMillis(1), ofMillis(5)),
                ClusterAction.limitBandwidth(one, Target.all(), 1_000),
                ClusterAction.losePackets(one, 0.1),
                ClusterAction.clog(one),
                ClusterAction.swizzle(one, ofSeconds(1)),
                ClusterAction.drop(one, Target.all(), 0.5, MessageKind.HEARTBEAT),
                ClusterAction.heal(one),
                ClusterAction.overload(one, 10),
                ClusterAction.pauseApplies(one),
                ClusterAction.observe(one),
                ClusterAction.strobeClock(one, ofSeconds(1), ofSeconds(1)),
                ClusterAction.slowDisk(one, ofMillis(20)),
                ClusterAction.fillDisk(one),
                ClusterAction.ioError(one, FileKind.RAFT_LOG, DiskOperation.WRITE, 1),
                ClusterAction.loseFsync(down, FileKind.VOTE_FILE, 1),
                ClusterAction.killAt(down, CrashPoint.AFTER_WAL_APPEND, 2),
                ClusterAction.powerOff(down, UnsyncedWrites.TORN, Duration.ZERO),
                ClusterAction.flipBits(down, FileKind.RAFT_LOG, 1, FileRegion.TAIL),
                ClusterAction.truncate(down, FileKind.RAFT_LOG, 10),
                ClusterAction.tearTail(down, FileKind.RAFT_LOG),
                ClusterAction.staleChunks(down, FileKind.RAFT_LOG, 512, 0.5),
                ClusterAction.misdirectWrites(down, FileKind.RAFT_LOG, 1),
                ClusterAction.wipe(down),
                ClusterAction.start(down, ofSeconds(1)),
                ClusterAction.pause(Target.server(1)),
                ClusterAction.resume(Target.all()),
                ClusterAction.lameDuck(Target.server(1)),
                ClusterAction.stop(Target.server(2)),
                ClusterAction.restart(Target.server(3)),
                ClusterAction.upgrade(Target.server(5), ServerProfile.V2_12_1),
                ClusterAction.addServer(Target.cluster(1), "ssd"));
        Cluster cluster = clusterWithOrders(ClusterTopology.supercluster(2, 3));

        schedule.actions().forEach(cluster::perform);

        Set<Class<?>> performed = cluster.harness().recording().stream()
                .map(entry -> entry.action().getClass())
                .collect(Collectors.toSet());
        assertThat(performed)
                .containsAll(Arrays.stream(Action.class.getDeclaredClasses())
                        .filter(type -> type.isRecord()
                                && (Action.Fault.class.isAssignableFrom(type)
                                        || Action.Recovery.class.isAssignableFrom(type)))
                        .toList());
        assertThat(cluster.servers()).endsWith("n4-c2");
    }

    @Test
    void operatorActionsChangeStream() {
        Cluster cluster = clusterWithOrders(ClusterTopology.supercluster(2, 4));
        StreamHandle orders = cluster.stream("ORDERS");
        String first = orders.followers().get(0);
        String other = first.endsWith("c1") ? "C2" : "C1";

        cluster.perform(ClusterAction.publish(GroupTarget.stream(0)));
        cluster.perform(ClusterAction.removePeer(ORDERS, Target.server(first)));
        cluster.healAndSettle();
        assertThat(orders.peers()).hasSize(3).doesNotContain(first);

        cluster.perform(ClusterAction.moveToClusterOf(ORDERS, Target.cluster(other)));
        cluster.healAndSettle();
        assertThat(orders.peers()).isSubsetOf(select(cluster, Target.cluster(other)));

        cluster.perform(ClusterAction.scale(ORDERS, 1));
        cluster.perform(ClusterAction.removeServer(Target.server(first)));
        cluster.healAndSettle();
        assertThat(orders.peers()).hasSize(1);
        assertThat(cluster.meta().peers()).hasSize(7).doesNotContain(first);
        assertThat(orders.messages()).extracting(StreamMessage::subject).containsExactly("orders.new");
    }

    @Test
    void runWaitsForDelaysAndForEndOfLastFault() {
        Cluster cluster = Cluster.builder().servers(3).build();

        cluster.run(FaultSchedule.empty()
                .then(ofSeconds(1), ClusterAction.kill(N1).lasting(ofSeconds(10)))
                .then(ofSeconds(2), ClusterAction.pause(Target.server(1)).lasting(ofSeconds(1)))
                .then(ClusterAction.pause(N1).lasting(ofSeconds(60))));

        assertThat(cluster.now()).isEqualTo(ofSeconds(11));
        assertThat(recorded(cluster)).containsExactly("kill n1", "pause n2");
        assertThat(cluster.harness().faults().hasActiveFaultOrDownServer()).isFalse();
    }

    @Test
    void performThrowsWhereRunSkips() {
        Cluster cluster = Cluster.builder().servers(1).build();
        List<ClusterAction> inapplicable = List.of(
                ClusterAction.kill(Target.leaderOf(GroupTarget.stream(0))),
                ClusterAction.stepDown(GroupTarget.consumer(0)),
                ClusterAction.partition(Target.all()),
                ClusterAction.pause(Target.minority(0)),
                ClusterAction.cutGateway(Target.cluster(0), Target.cluster(1), Direction.BOTH),
                ClusterAction.addServer(Target.all()),
                ClusterAction.removeServer(N1),
                ClusterAction.wipe(N1));

        for (ClusterAction action : inapplicable) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> cluster.perform(action))
                    .withMessageStartingWith("'" + action + "' does not apply: ");
            cluster.run(FaultSchedule.of(action));
        }
        assertThat(recorded(cluster)).isEmpty();
    }

    @Test
    void failedRequestThrowsOnlyFromPerform() {
        Cluster cluster = clusterWithOrders(ClusterTopology.ofServers(3));
        cluster.perform(ClusterAction.kill(Target.followersOf(ORDERS)));

        assertThatThrownBy(() -> cluster.perform(ClusterAction.publish(ORDERS))).isInstanceOf(JetStreamException.class);
        cluster.run(FaultSchedule.of(ClusterAction.publish(ORDERS)));
    }

    @Test
    void unknownNameIsRejectedBeforeFirstStep() {
        Cluster cluster = clusterWithOrders(ClusterTopology.ofServers(3));
        FaultSchedule prefix = FaultSchedule.of(ClusterAction.kill(N1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.run(prefix.then(ClusterAction.pause(Target.server("n9")))))
                .withMessage("unknown server 'n9': expected one of n1, n2, n3");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.run(prefix.then(ClusterAction.stepDown(GroupTarget.stream("ORDER")))))
                .withMessage("unknown stream 'ORDER': expected one of ORDERS");
        assertThat(recorded(cluster)).containsExactly("add stream ORDERS");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.perform(ClusterAction.scale(ORDERS, 5)))
                .withMessageContaining("between 1 and 3");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.perform(ClusterAction.move(ORDERS, new Placement("C9", List.of(), ""))))
                .withMessage("unknown cluster 'C9': expected one of C1");

        cluster.run(FaultSchedule.of(ClusterAction.addServer(N1), ClusterAction.kill(Target.server("n4"))));
        assertThat(recorded(cluster)).endsWith("add server n4", "kill n4");
    }

    @Test
    void streamStaysKnownWhileAllServersRestart() {
        Cluster cluster = clusterWithOrders(ClusterTopology.ofServers(3));
        cluster.runFor(ofSeconds(1));
        cluster.perform(ClusterAction.restart(Target.all()));
        assertThat(cluster.tryRunUntil(() -> cluster.streams().isEmpty(), ofSeconds(20)))
                .isFalse();
    }

    @Test
    void settlingWaitsForHealedLinks() {
        Cluster cluster = Cluster.builder()
                .topology(ClusterTopology.supercluster(2, 3))
                .seed(1)
                .build();
        cluster.run(FaultSchedule.of(ClusterAction.cutGateway(Target.cluster(0), Target.cluster(1), Direction.BOTH)
                .lasting(ofMillis(100))));
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasConverged();
    }

    /** The step-down request waits on a link that resumes only after every replica has caught up. */
    @Test
    void settlingWaitsForDelayedStepDown() {
        Cluster cluster =
                Cluster.builder().servers(5).seed(6327796511467694827L).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        cluster.publish("orders.new", new byte[16]);
        cluster.kill(orders.leader().orElseThrow());
        cluster.runUntil(() -> orders.leader().isPresent(), ofSeconds(30));
        cluster.run(FaultSchedule.empty()
                .then(
                        ofSeconds(8),
                        ClusterAction.partition(N1, Direction.FROM, PartitionMode.BLACKHOLE)
                                .lasting(ofSeconds(9)))
                .then(ofSeconds(10), ClusterAction.stepDown(GroupTarget.meta())));
        cluster.healAndSettle();
        ClusterAssertions.assertThat(cluster).hasConverged();
    }

    @Test
    void factoriesRejectBadInput() {
        assertThatNullPointerException()
                .isThrownBy(() -> ClusterAction.kill(null))
                .withMessage("target");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterAction.losePackets(N1, Double.NaN))
                .withMessage("probability must be between 0 and 1, but is NaN");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterAction.misdirectWrites(N1, FileKind.VOTE_FILE, 1))
                .withMessage("file must be one of [MESSAGE_BLOCKS, RAFT_LOG] for this fault, but is VOTE_FILE");
        assertThatIllegalArgumentException().isThrownBy(() -> ClusterAction.scale(GroupTarget.meta(), 3));
        assertThatIllegalArgumentException().isThrownBy(() -> Target.server(-1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FaultSchedule.empty().then(ofSeconds(-1), ClusterAction.heal()));
        assertThatIllegalStateException()
                .isThrownBy(() -> ClusterAction.wipe(N1).lasting(ofSeconds(1)))
                .withMessage("'wipe n1' cannot be reverted, so it cannot have a duration");
        assertThatIllegalStateException().isThrownBy(() -> Workload.publish("a").batch(1));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClusterTopology.ofServers(2).withTags("n3", "ssd"))
                .withMessage("unknown server 'n3': expected one of n1, n2");
    }

    private static FaultSchedule example(Duration duration) {
        return FaultSchedule.of(ClusterAction.isolate(Target.leaderOf(ORDERS), Direction.TO, PartitionMode.RESET)
                        .lasting(duration))
                .then(
                        ofMillis(1_500),
                        ClusterAction.drop(Target.minority(2), Target.all(), 0.5, MessageKind.HEARTBEAT));
    }

    @Test
    void valuesAreEqualByContentAndPrintReadably() {
        assertThat(example(ofSeconds(90)))
                .isEqualTo(example(ofSeconds(90)))
                .hasSameHashCodeAs(example(ofSeconds(90)))
                .isNotEqualTo(example(ofSeconds(91)))
                .hasToString(
                        """
                        schedule of 2 actions
                            after 0s: isolate leader of ORDERS (inbound only) with connection resets for 1m30s
                            after 1.5s: drop [heartbeat] from minority from server[2] to all servers with probability 0.5""");
        assertThat(ClusterAction.kill(N1)).isNotEqualTo(ClusterAction.stop(N1));
        assertThat(ClusterTopology.ofCluster("East", 2).withCluster("West", 1).withZones(2))
                .hasToString("East: n1-east [az:1], n2-east [az:2]; West: n1-west [az:1]");
        assertThat(Workload.consume("ORDERS", "WORKER").batch(10).ackPercent(90).lasting(ofSeconds(30)))
                .hasToString("consume ORDERS > WORKER (batch 10, ack 90%) for 30s");
    }
}
