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
 * A parsed scenario with all defaults applied. Time t0 is the end of setup, when the timeline starts.
 *
 * @param file the file name shown in messages and output
 * @param title a one-line title
 * @param description a description; may be empty
 * @param epoch the wall-clock time at virtual time 0
 * @param zone the time zone of reports
 * @param metaLeader the meta group's leader at t0
 * @param accounts includes at least {@code APP}; the first is the default for streams and workloads
 * @param faults faults at absolute times, in order, scheduled independently of the timeline
 * @param runForMicros run length; if empty, the run ends 30 s after the last entry
 * @param user the user for commands that do not specify one
 * @param config server options that apply unless a server overrides them
 * @param show commands whose output is printed at the end of {@code run for}
 * @param warnings one-line warnings, with locations, about the nats-server configuration files that the scenario uses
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

    /** Returns a builder initialized with the defaults of the scenario format. */
    public static Builder builder(String title, Topology topology) {
        return new Builder(title, topology);
    }

    /** Creates a scenario that has only servers and accounts. */
    public static Scenario of(String title, ClusterDefinition definition) {
        Builder builder = builder(title, definition.topology());
        builder.accounts = definition.accounts();
        builder.user = definition.user();
        builder.warnings = definition.warnings();
        return builder.build();
    }

    /** Returns {@link #user} together with its password. */
    public AccountSpec.User defaultCredentials() {
        return accounts.stream()
                .flatMap(account -> account.users().stream())
                .filter(candidate -> candidate.user().equals(user))
                .findFirst()
                .orElse(new AccountSpec.User(user, user));
    }

    /** Returns a builder initialized from this scenario. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** Returns a copy with different seeds. */
    public Scenario withSeeds(Seeds newSeeds) {
        Builder builder = toBuilder();
        builder.seeds = newSeeds;
        return builder.build();
    }

    /** A mutable builder for {@link Scenario}. */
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
