package wavetank.core.api.subject;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SubjectsTest {
    @Test
    void patternCoversAnotherWhenItMatchesAllOfItsSubjects() {
        assertThat(Subjects.covers("a.>", "a.*")).isTrue();
        assertThat(Subjects.covers("a.*", "a.b")).isTrue();
        assertThat(Subjects.covers("a.*", "a.*")).isTrue();
        assertThat(Subjects.covers(">", "a.>")).isTrue();
        assertThat(Subjects.covers("a.*", "a.>")).isFalse();
        assertThat(Subjects.covers("a.b", "a.*")).isFalse();
    }
}
