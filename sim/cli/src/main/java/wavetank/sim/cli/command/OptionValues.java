package wavetank.sim.cli.command;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.scenario.phrase.SeedRangeParser;
import wavetank.sim.scenario.phrase.TopologySpecParser;

/**
 * Parsing of option values, with environment variables as fallbacks. An empty string means that the option was not
 * given. Invalid values throw {@link UsageException}.
 */
final class OptionValues {
    private static final String END = "end";

    private OptionValues() {}

    static CliStyle style(String optionValue, CliConsole console) {
        String name = optionValue.isEmpty() ? console.getenv("WAVETANK_STYLE") : optionValue;
        if (name.isEmpty()) {
            return CliStyle.MODERN;
        }
        List<String> styleNames =
                Arrays.stream(CliStyle.values()).map(CliStyle::optionName).toList();
        return CliStyle.forName(name)
                .orElseThrow(() -> new UsageException(
                        "unknown style '" + name + "'" + SpellingSuggester.didYouMean(name, styleNames)
                                + "; expected one of " + String.join(", ", styleNames)));
    }

    static boolean parseOnOff(String optionValue) {
        return switch (optionValue) {
            case "on" -> true;
            case "off" -> false;
            default -> throw new UsageException("invalid --checks '" + optionValue + "': expected on or off");
        };
    }

    /** Returns the seeds from the option or {@code WAVETANK_SEED}, or empty if neither is set. */
    static Optional<Seeds> seeds(String optionValue, CliConsole console) {
        String text = optionValue.isEmpty() ? console.getenv("WAVETANK_SEED") : optionValue;
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new Seeds(List.of(SeedRangeParser.parse(text))));
        } catch (SyntaxException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #seeds}, but rejects more than one seed. */
    static Optional<Seeds> seed(String optionValue, CliConsole console) {
        Optional<Seeds> seeds = seeds(optionValue, console);
        if (seeds.isPresent() && seeds.get().isMultiple()) {
            throw new UsageException("invalid seed '" + seeds.get().text() + "': this command takes a single seed");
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

    /** Returns the topology after checking that it does not exceed the server limit. */
    static Topology checkSize(Topology topology) {
        TopologySpecParser.checkSize(topology).ifPresent(problem -> {
            throw new UsageException(problem);
        });
        return topology;
    }

    /**
     * Parses a time such as {@code 45s} into virtual µs from the start of the timeline. The word {@code end} yields
     * {@link Micros#NEVER}.
     */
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
