package wavetank.sim.cluster;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import java.util.SortedMap;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.RaftTimings;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ServerDirectory;
import wavetank.core.server.env.ServerSpec;
import wavetank.sim.cluster.client.ClientRegistry;
import wavetank.sim.cluster.client.SubjectRouter;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.transport.ServerTransport;

/** Boots a machine and starts a configured {@link JetStreamServer} on it. */
final class ProcessLauncher {
    private final MultiRaftRuntime runtime;
    private final ServerTransport transport;
    private final ClientRegistry clients;
    private final SubjectRouter router;
    private final ServerDirectory directory;
    private final SortedMap<String, AccountConfig> accounts;
    private final RaftTimings timings;
    private long idCounter;

    ProcessLauncher(
            MultiRaftRuntime runtime,
            ServerTransport transport,
            ClientRegistry clients,
            SubjectRouter router,
            ServerDirectory directory,
            SortedMap<String, AccountConfig> accounts,
            RaftTimings timings) {
        this.runtime = runtime;
        this.transport = transport;
        this.clients = clients;
        this.router = router;
        this.directory = directory;
        this.accounts = accounts;
        this.timings = timings;
    }

    void launch(SimServer host) {
        host.boot(syncInterval(host));
        ServerProcess process =
                new ServerProcess(host, runtime, transport, router, clients.onProcessStarted(host), timings);
        process.run(new JetStreamServer(
                serverSpec(host), directory, accounts, host.disk(), host.clock(), runtime.random(), process));
    }

    /** Returns the sync interval in µs; 0 means every write is synced. */
    private static long syncInterval(SimServer host) {
        ClusterSpec.Options options = host.spec().options();
        boolean always = options.syncAlways() || host.nextProfile().syncsEveryWrite();
        return always ? 0 : options.syncIntervalNanos() / NANOS_PER_MICRO;
    }

    private ServerSpec serverSpec(SimServer host) {
        ClusterSpec.Server spec = host.spec();
        return new ServerSpec(
                host.index(),
                spec.name(),
                host.release(),
                spec.cluster(),
                "127.0.0.1",
                serverId(),
                spec.tags(),
                "",
                transport.hosts().size(),
                spec.maxMemory(),
                spec.maxStorage(),
                spec.options().syncIntervalNanos(),
                spec.options().syncAlways(),
                spec.options().maxHaAssets(),
                spec.options().uniqueTag(),
                spec.options().metaCompact(),
                spec.options().metaCompactSize(),
                host.clock().at(runtime.now()));
    }

    /** Returns an id shaped like a server nkey: N followed by 55 base-32 characters. */
    private String serverId() {
        String alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
        StringBuilder id = new StringBuilder("N");
        long counter = idCounter++;
        for (int i = 0; i < 55; i++) {
            id.append(alphabet.charAt((int) runtime.random().below(32, RandomStream.IDS, Host.NO_GROUP, counter, i)));
        }
        return id.toString();
    }
}
