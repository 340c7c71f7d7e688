package wavetank.sim.natscli.format;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ColumnBlockTest {
    @Test
    void alignsColonsAcrossSections() {
        String text = new ColumnBlock("Heading")
                .row("Name", "a")
                .section("Options")
                .row("Longest Label", "b")
                .row("", "continued")
                .rowIf(false, "A label that would have been longer", "c")
                .section("Last:")
                .section("Nested")
                .line("")
                .line("plain")
                .line("")
                .section("End")
                .render(ReportContext.of(CliStyle.MODERN));
        assertThat(text)
                .isEqualTo(
                        """
                        Heading

                                   Name: a

                        Options:

                          Longest Label: b
                                         continued

                        Last:

                        Nested:

                        plain

                        End:

                        """);
    }

    @Test
    void colorsColonsWithTheScheme() {
        ReportContext blue =
                ReportContext.of(CliStyle.MODERN).with(ColorScheme.BLUE).onTerminal(80, true);
        assertThat(new ColumnBlock("").row("A", "b").render(blue)).isEqualTo("  A\u001b[34m:\u001b[0m b\n");
    }
}
