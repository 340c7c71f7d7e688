package wavetank.sim.natscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliEnvironment;
import wavetank.sim.natscli.client.CommandIo;
import wavetank.sim.natscli.client.Dialer;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.testdata.GoldenFiles;

/** Compares the help pages byte for byte with natscli v0.4.0, and with the older page in the NATS documentation. */
class HelpPagesTest {
    private static final int UNSIMULATED_COMMAND_COUNT = 33;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "stream",
                "stream add",
                "stream ls",
                "stream report",
                "stream info",
                "stream state",
                "stream edit",
                "stream rm",
                "stream purge",
                "stream cluster",
                "stream cluster step-down",
                "stream cluster peer-remove",
                "stream cluster balance",
                "consumer",
                "consumer add",
                "consumer ls",
                "consumer info",
                "consumer state",
                "consumer rm",
                "consumer report",
                "consumer next",
                "consumer cluster",
                "consumer cluster step-down",
                "consumer cluster balance",
                "server",
                "server list",
                "server ping",
                "server report",
                "server report jetstream",
                "server request",
                "server request jetstream",
                "server info",
                "server report health",
                "server report connections",
                "server report cpu",
                "server report mem",
                "server report gateways",
                "server report routes",
                "server request accounts",
                "server request connections",
                "server request gateways",
                "server request ipqueue",
                "server request jetstream-health",
                "server request kick",
                "server request leafnodes",
                "server request raft",
                "server request routes",
                "server request subscriptions",
                "server request variables",
                "server cluster",
                "server cluster step-down",
                "server cluster peer-remove",
                "publish",
                "request",
                "stream get",
                "stream rmm",
                "account",
                "events",
                "subscribe",
                "account report",
                "account report connections",
                "account report statistics",
                "server report accounts",
                "server report leafnodes",
                "server report downgrade",
                "rtt",
                "server check",
                "server watch",
                "server watch jetstream",
                "server check connection",
                "server check stream",
                "server check consumer",
                "server check message",
                "server check meta",
                "server check request",
                "server check jetstream",
                "server check server",
                "stream find",
                "stream subjects",
                "stream gaps",
                "stream copy",
                "stream seal",
                "stream view",
                "consumer find",
                "consumer edit",
                "consumer copy",
                "consumer reset",
                "consumer unpin",
                "consumer pause",
                "consumer resume",
                "account info",
                "server check kv",
                "object",
                "object add",
                "object edit",
                "object put",
                "object del",
                "object get",
                "object info",
                "object ls",
                "object seal",
                "object watch",
                "kv",
                "kv add",
                "kv edit",
                "kv put",
                "kv get",
                "kv create",
                "kv update",
                "kv del",
                "kv purge",
                "kv history",
                "kv revert",
                "kv info",
                "kv watch",
                "kv ls",
                "kv compact",
                "stream backup",
                "stream restore",
                "account backup",
                "account restore"
            })
    void helpMatchesTheRealCli(String command) {
        List<String> args = new ArrayList<>(command.isEmpty() ? List.of() : List.of(command.split(" ", -1)));
        args.add("--help");
        String file = command.isEmpty() ? "nats" : command.replace(' ', '-');
        assertThat(maskTimestamps(runCli(args, CliStyle.MODERN)))
                .isEqualTo(maskTimestamps(GoldenFiles.read("natscli/help/" + file + ".txt")));
    }

    @Test
    void everyHelpPageFitsEightyColumns() {
        List<String> pages = new ArrayList<>();
        addPages(NatsCommandTree.root(), List.of(), pages);
        assertThat(pages)
                .allSatisfy(page -> assertThat(page.lines()).allMatch(HelpPagesTest::fits))
                .noneMatch(page -> page.contains(" [<args>...]\n"))
                .filteredOn(page -> page.equals("This command is not simulated.\n"))
                .hasSize(UNSIMULATED_COMMAND_COUNT);
    }

    /** Returns whether a line fits. As in the real CLI, a single long word may overflow. */
    private static boolean fits(String line) {
        return line.length() <= 80 || !line.strip().contains(" ");
    }

    private static void addPages(CliCommand<CliAction> command, List<String> path, List<String> pages) {
        List<String> args = new ArrayList<>(path);
        args.add("--help");
        pages.add(runCli(args, CliStyle.MODERN));
        for (CliCommand<CliAction> child : command.subcommands()) {
            List<String> childPath = new ArrayList<>(path);
            childPath.add(child.name());
            addPages(child, childPath, pages);
        }
    }

    /** The expected behavior was observed with the real CLI. */
    @Test
    void helpCommandWithHelpFlagPrintsTheFullPage() {
        assertThat(runCli(List.of("help", "--help"), CliStyle.MODERN))
                .isEqualTo(runCli(List.of("--help"), CliStyle.MODERN))
                .contains("Global Flags:");
        assertThat(runCli(List.of("help", "rtt", "--help"), CliStyle.MODERN))
                .isEqualTo(runCli(List.of("rtt", "--help"), CliStyle.MODERN));
    }

    @Test
    void docsStylePrintsTheOldHelp() {
        assertThat(runCli(List.of("server", "req", "jetstream", "--help"), CliStyle.DOCS))
                .startsWith(
                        "usage: nats server request jetstream [<flags>] [<wait>]\n\nShow JetStream details\n\nFlags:\n")
                .contains("      --js-domain=DOMAIN        JetStream domain to access\n")
                .endsWith("Args:\n  [<wait>]  Wait for a certain number of responses\n");
    }

    private static String runCli(List<String> args, CliStyle style) {
        StringBuilder out = new StringBuilder();
        Dialer failingDialer = target -> {
            throw new AssertionError("help must not connect");
        };
        int exit = NatsCli.run(
                args,
                CommandIo.piped(out::append, out::append),
                CliEnvironment.of(style, ZoneOffset.UTC, new TreeMap<>(), failingDialer));
        assertThat(exit).isZero();
        return out.toString();
    }

    /** Masks timestamps, because the real CLI uses the current time as an example. */
    private static String maskTimestamps(String page) {
        return page.replaceAll("\\d{4}-\\d\\d-\\d\\d\\s+\\d\\d:\\d\\d:\\d\\d", "<today>");
    }
}
