package wavetank.sim.run;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.explain.ElectionRecorder;
import wavetank.sim.explain.ExplainContext;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultDescriptions;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;

/** Exposes a run to the {@code explain} commands. */
final class RunExplainContext implements ExplainContext.Fork {
    /** Copies or replays the run, and provides its violation report. */
    interface Replayer {
        ExplainContext.Fork copy();

        void replay(Function<SimCluster, ClusterObserver> observerFactory);

        List<String> violationLines();
    }

    private final RunContext context;
    private final CommandRunner commands;
    private final Optional<ElectionRecorder> electionRecorder;
    private final Replayer replayer;
    private final FaultDescriptions faultDescriptions;

    RunExplainContext(
            RunContext context,
            CommandRunner commands,
            FaultDescriptions faultDescriptions,
            Optional<ElectionRecorder> electionRecorder,
            Replayer replayer) {
        this.context = context;
        this.faultDescriptions = faultDescriptions;
        this.commands = commands;
        this.electionRecorder = electionRecorder;
        this.replayer = replayer;
    }

    @Override
    public SimCluster cluster() {
        return context.cluster();
    }

    @Override
    public String account(String stream) {
        return context.inspector().account(stream);
    }

    @Override
    public List<StreamAssignment> streams() {
        return context.inspector().streams().stream()
                .filter(stream -> stream.account().equals(account(stream.name())))
                .toList();
    }

    @Override
    public long toRunTime(long clusterTime) {
        return context.toRunTime(clusterTime);
    }

    @Override
    public List<GroupRef> allGroups() {
        return context.inspector().allGroups();
    }

    @Override
    public Optional<SimServer> leader(GroupRef group) {
        return context.inspector().leader(group);
    }

    @Override
    public List<SimServer> peers(GroupRef group) {
        return context.inspector().peers(group);
    }

    @Override
    public @Nullable RaftView view(SimServer server, GroupRef group) {
        return context.inspector().view(server, group);
    }

    @Override
    public String raftGroup(GroupRef group) {
        return context.inspector().raftGroup(group);
    }

    @Override
    public Optional<MetaState> assignments() {
        return context.inspector().assignments();
    }

    @Override
    public Optional<ElectionRecorder> elections() {
        return electionRecorder;
    }

    @Override
    public List<String> diskFaults(SimServer server) {
        return faultDescriptions.describeDisk(server);
    }

    @Override
    public List<String> linkFaults(SimServer from, SimServer to) {
        return faultDescriptions.describeLink(from, to);
    }

    @Override
    public List<String> violation() {
        return replayer.violationLines();
    }

    @Override
    public void replay(Function<SimCluster, ClusterObserver> observerFactory) {
        replayer.replay(observerFactory);
    }

    @Override
    public ExplainContext.Fork fork() {
        return replayer.copy();
    }

    @Override
    public String request(String subject, String body, String user) {
        CommandResult result = commands.sendApiRequest(subject, body, user);
        return result.exit() == 0 ? result.stdout() : result.stderr();
    }

    @Override
    public void advance(long micros) {
        context.advanceTo(context.time() + micros);
    }
}
