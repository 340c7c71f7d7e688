package wavetank.sim.scenario;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.scenario.topology.AccountSpec;
import wavetank.sim.scenario.topology.ClusterDefinition;
import wavetank.sim.scenario.topology.DiskSpec;
import wavetank.sim.scenario.topology.NetworkSpec;
import wavetank.sim.scenario.topology.ServerConfig;
import wavetank.sim.scenario.topology.ServerProfile;
import wavetank.sim.scenario.topology.TimingProfile;
import wavetank.sim.scenario.topology.Topology;

/**
 * A whole scenario, with defaults filled in.
 *
 * @param file its name, as messages and output give it
 * @param title one line
 * @param description why it is interesting; may be empty
 * @param epoch wall clock at virtual time 0
 * @param zone local zone of reports
 * @param metaLeader who leads the meta group at t0
 * @param accounts at least {@code APP}; the first is the default of streams and workloads
 * @param faults at times of their own, in order; the timeline does not wait for them
 * @param runForMicros absent: the last entry + 30 s
 * @param user who runs commands that name nobody
 * @param config options of all servers, as far as a server has none of its own
 * @param show commands whose output is printed after the end of {@code run for}
 * @param warnings on configuration files of servers that it stands on, a line each, with their places
 */
public record Scenario(
        String file,
        String title,
        String description,
        ServerProfile profile,
        TimingProfile timing,
        Seeds seeds,
        Instant epoch,
        ZoneId zone,
        Topology topology,
        Optional<String> metaLeader,
        List<AccountSpec> accounts,
        String user,
        ServerConfig config,
        NetworkSpec network,
        DiskSpec disk,
        List<StreamSpec> streams,
        List<WorkloadSpec> workloads,
        List<TimelineEntry> timeline,
        List<TimelineEntry> faults,
        Optional<NemesisSpec> nemesis,
        OptionalLong runForMicros,
        SettleSpec settle,
        CheckSettings checks,
        List<AllowedAnomaly> allow,
        List<DeclaredExpectation> expect,
        List<NatsCommandLine> show,
        List<String> warnings) {
    public static final Instant DEFAULT_EPOCH =
            LocalDate.of(2026, 1, 1).atStartOfDay(ZoneOffset.UTC).toInstant();

    public Scenario {
        accounts = List.copyOf(accounts);
        streams = List.copyOf(streams);
        workloads = List.copyOf(workloads);
        timeline = List.copyOf(timeline);
        faults = List.copyOf(faults);
        allow = List.copyOf(allow);
        expect = List.copyOf(expect);
        show = List.copyOf(show);
        warnings = List.copyOf(warnings);
    }

    /** A draft with the defaults of the format. */
    public static Builder builder(String title, Topology topology) {
        return new Builder(title, topology);
    }

    /** A scenario of servers alone. */
    public static Scenario of(String title, ClusterDefinition definition) {
        Builder builder = builder(title, definition.topology());
        builder.accounts = definition.accounts();
        builder.user = definition.user();
        builder.warnings = definition.warnings();
        return builder.build();
    }

    /** {@link #user} with the password. */
    public AccountSpec.User defaultCredentials() {
        return accounts.stream()
                .flatMap(account -> account.users().stream())
                .filter(candidate -> candidate.user().equals(user))
                .findFirst()
                .orElse(new AccountSpec.User(user, user));
    }

    /** A copy to change. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** The same with other seeds. */
    public Scenario withSeeds(Seeds newSeeds) {
        Builder builder = toBuilder();
        builder.seeds = newSeeds;
        return builder.build();
    }

    /** A mutable draft of a {@link Scenario}. */
    public static final class Builder {
        public String file = "scenario";
        public String title;
        public String description = "";
        public ServerProfile profile = ServerProfile.V2_14_5;
        public TimingProfile timing = TimingProfile.PRODUCTION;
        public Seeds seeds = Seeds.ONE;
        public Instant epoch = DEFAULT_EPOCH;
        public ZoneId zone = ZoneOffset.UTC;
        public Topology topology;
        public Optional<String> metaLeader = Optional.empty();
        public List<AccountSpec> accounts = List.of(AccountSpec.named(AccountSpec.APP));
        public String user = AccountSpec.APP_USER;
        public ServerConfig config = ServerConfig.NONE;
        public NetworkSpec network = NetworkSpec.DEFAULT;
        public DiskSpec disk = DiskSpec.DEFAULT;
        public List<StreamSpec> streams = List.of();
        public List<WorkloadSpec> workloads = List.of();
        public List<TimelineEntry> timeline = List.of();
        public List<TimelineEntry> faults = List.of();
        public Optional<NemesisSpec> nemesis = Optional.empty();
        public OptionalLong runForMicros = OptionalLong.empty();
        public SettleSpec settle = SettleSpec.DEFAULT;
        public CheckSettings checks = CheckSettings.DEFAULT;
        public List<AllowedAnomaly> allow = List.of();
        public List<DeclaredExpectation> expect = List.of();
        public List<NatsCommandLine> show = List.of();
        public List<String> warnings = List.of();

        private Builder(String title, Topology topology) {
            this.title = title;
            this.topology = topology;
        }

        private Builder(Scenario s) {
            file = s.file;
            title = s.title;
            description = s.description;
            profile = s.profile;
            timing = s.timing;
            seeds = s.seeds;
            epoch = s.epoch;
            zone = s.zone;
            topology = s.topology;
            metaLeader = s.metaLeader;
            accounts = s.accounts;
            user = s.user;
            config = s.config;
            network = s.network;
            disk = s.disk;
            streams = s.streams;
            workloads = s.workloads;
            timeline = s.timeline;
            faults = s.faults;
            nemesis = s.nemesis;
            runForMicros = s.runForMicros;
            settle = s.settle;
            checks = s.checks;
            allow = s.allow;
            expect = s.expect;
            show = s.show;
            warnings = s.warnings;
        }

        public Scenario build() {
            return new Scenario(
                    file,
                    title,
                    description,
                    profile,
                    timing,
                    seeds,
                    epoch,
                    zone,
                    topology,
                    metaLeader,
                    accounts,
                    user,
                    config,
                    network,
                    disk,
                    streams,
                    workloads,
                    timeline,
                    faults,
                    nemesis,
                    runForMicros,
                    settle,
                    checks,
                    allow,
                    expect,
                    show,
                    warnings);
        }
    }
}
