package wavetank.sim.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;
import wavetank.sim.model.topology.Topology;

/**
 * A parsed scenario with all defaults applied. The timeline starts when setup has finished.
 *
 * @param file the file name shown in messages and output
 * @param title a one-line title
 * @param description a description; may be empty
 * @param epoch the wall-clock time at virtual time 0
 * @param zone the time zone of reports
 * @param metaLeader the meta group's leader at the start of the timeline
 * @param accounts the accounts, never empty; the first is the default for streams and workloads
 * @param faults faults at absolute times, in order, scheduled independently of the timeline
 * @param runForMicros run length (the {@code run for} key); if empty, the run ends 30 s after the last entry
 * @param user the user for commands that do not specify one
 * @param config server options that apply unless a server overrides them
 * @param show commands whose output is printed when the run length has elapsed
 * @param warnings one-line warnings, with locations, about the nats-server configuration files that the scenario
 *     uses
 */
@RecordBuilder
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
    public static ScenarioBuilder builder(String title, Topology topology) {
        return ScenarioBuilder.builder()
                .title(title)
                .topology(topology)
                .file("scenario")
                .description("")
                .profile(ServerProfile.V2_14_5)
                .timing(TimingProfile.PRODUCTION)
                .seeds(Seeds.ONE)
                .epoch(DEFAULT_EPOCH)
                .zone(ZoneOffset.UTC)
                .metaLeader(Optional.empty())
                .accounts(List.of(AccountSpec.named(AccountSpec.APP)))
                .user(AccountSpec.APP_USER)
                .config(ServerConfig.NONE)
                .network(NetworkSpec.DEFAULT)
                .disk(DiskSpec.DEFAULT)
                .streams(List.of())
                .workloads(List.of())
                .timeline(List.of())
                .faults(List.of())
                .nemesis(Optional.empty())
                .runForMicros(OptionalLong.empty())
                .settle(SettleSpec.DEFAULT)
                .checks(CheckSettings.DEFAULT)
                .allow(List.of())
                .expect(List.of())
                .show(List.of())
                .warnings(List.of());
    }

    /** Creates a scenario that has only servers and accounts. */
    public static Scenario of(String title, ClusterDefinition definition) {
        return builder(title, definition.topology())
                .accounts(definition.accounts())
                .user(definition.user())
                .warnings(definition.warnings())
                .build();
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
    public ScenarioBuilder toBuilder() {
        return ScenarioBuilder.builder(this);
    }

    /** Returns a copy with different seeds. */
    public Scenario withSeeds(Seeds newSeeds) {
        return toBuilder().seeds(newSeeds).build();
    }
}
