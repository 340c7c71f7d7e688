package wavetank.sim.cli.command;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.scenario.Seeds;
import wavetank.sim.scenario.phrase.SeedRangeParser;
import wavetank.sim.scenario.phrase.TopologySpecParser;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.text.SpellingSuggester;
import wavetank.sim.scenario.text.SyntaxException;
import wavetank.sim.scenario.topology.Topology;

/** Values of flags, or of the variables that stand for them; flags win. An empty text is a flag not given. */
final class OptionValues {
    private static final String END = "end";

    private OptionValues() {}

    static CliStyle style(String flag, CliConsole console) {
        String name = flag.isEmpty() ? console.getenv("WAVETANK_STYLE") : flag;
        if (name.isEmpty()) {
            return CliStyle.MODERN;
        }
        List<String> known =
                Arrays.stream(CliStyle.values()).map(CliStyle::optionName).toList();
        return CliStyle.forName(name)
                .orElseThrow(() -> new UsageException("unknown style '" + name + "'"
                        + SpellingSuggester.didYouMean(name, known) + ", there are " + String.join(", ", known)));
    }

    static boolean parseOnOff(String flag) {
        return switch (flag) {
            case "on" -> true;
            case "off" -> false;
            default -> throw new UsageException("'" + flag + "' is neither on nor off");
        };
    }

    /** The seeds asked for, if any are. */
    static Optional<Seeds> seeds(String flag, CliConsole console) {
        String text = flag.isEmpty() ? console.getenv("WAVETANK_SEED") : flag;
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Seeds(List.of(SeedRangeParser.parse(text))));
        } catch (SyntaxException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** One seed, if one is asked for. */
    static Optional<Seeds> seed(String flag, CliConsole console) {
        Optional<Seeds> seeds = seeds(flag, console);
        if (seeds.isPresent() && seeds.get().isMultiple()) {
            throw new UsageException("'" + seeds.get().text() + "' are several seeds; here it must be one");
        }
        return seeds;
    }

    static Topology parseTopology(String text) {
        try {
            return checkSize(TopologySpecParser.parse(text));
        } catch (SyntaxException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** The topology, unless it has more servers than can be simulated. */
    static Topology checkSize(Topology topology) {
        TopologySpecParser.checkSize(topology).ifPresent(problem -> {
            throw new UsageException(problem);
        });
        return topology;
    }

    /** A point in virtual time, µs after t0; {@code end} is {@link Micros#NEVER}. */
    static long parseTime(String text) {
        if (text.equals(END)) {
            return Micros.NEVER;
        }
        try {
            return DurationFormat.parse(text);
        } catch (SyntaxException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
