package wavetank.sim.natscli.prompt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the answers, output and errors of the scripted prompter. */
class ScriptedPrompterTest {
    private final StringBuilder out = new StringBuilder();

    private ScriptedPrompter prompter(String... inputs) {
        return new ScriptedPrompter(List.of(inputs), out::append);
    }

    @Test
    void inputEchoesTheAnswerOrTheDefault() {
        ScriptedPrompter script = prompter("orders.>", "", "");
        assertThat(script.input(new Prompter.Input("Subjects", "", "", true))).isEqualTo("orders.>");
        assertThat(script.input(new Prompter.Input("Replication", "", "1", true)))
                .isEqualTo("1");
        assertThat(script.input(new Prompter.Input("Filter", "", "", false))).isEmpty();
        assertThat(out).hasToString("? Subjects orders.>\n? Replication 1\n? Filter\n");
    }

    @Test
    void confirmShowsTheQuestionAndTheAnswerAsGiven() {
        ScriptedPrompter script = prompter("y", "");
        Prompter.Confirm question = new Prompter.Confirm("Really remove offline peer n4-c1", false);
        assertThat(script.confirm(question)).isTrue();
        assertThat(script.confirm(question)).isFalse();
        assertThat(out)
                .hasToString("? Really remove offline peer n4-c1 (y/N) y\n? Really remove offline peer n4-c1 (y/N)\n");
    }

    @Test
    void selectShowsTheChoiceAndNoOptions() {
        ScriptedPrompter script = prompter("n4-c1", "");
        Prompter.Select question = new Prompter.Select("Select a Peer", List.of("n1-c1", "n4-c1"), "", "");
        assertThat(script.select(question)).isEqualTo("n4-c1");
        assertThat(script.select(question)).isEqualTo("n1-c1");
        assertThat(out).hasToString("? Select a Peer n4-c1\n? Select a Peer n1-c1\n");
    }

    @Test
    void rejectsInvalidOrMissingAnswers() {
        Prompter.Select peers = new Prompter.Select("Select a Peer", List.of("n1-c1"), "", "");
        assertThatThrownBy(() -> prompter("n9-c1").select(peers))
                .isInstanceOf(ScriptedPrompter.ScriptMismatchException.class)
                .hasMessage("invalid answer \"n9-c1\" to prompt \"Select a Peer\": expected one of n1-c1");
        assertThatThrownBy(() -> prompter("perhaps").confirm(new Prompter.Confirm("Really", false)))
                .hasMessage("invalid answer \"perhaps\" to prompt \"Really\": expected y, n or an empty string");
        assertThatThrownBy(() -> prompter().select(peers))
                .hasMessage("no scripted answer left for prompt \"Select a Peer\"");
    }

    @Test
    void reportsUnusedAnswers() {
        assertThat(prompter("a", "b").unusedAnswers()).containsExactly("a", "b");
    }
}
