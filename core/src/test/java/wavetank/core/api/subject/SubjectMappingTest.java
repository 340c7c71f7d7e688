package wavetank.core.api.subject;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

final class SubjectMappingTest {
    private static final String ERROR_PREFIX = "! 10156 stream transform: ";

    /**
     * Compares with the subject under which nats-server 2.14.5 stored each message, or the error with which it rejected
     * the stream.
     */
    @ParameterizedTest
    @CsvFileSource(resources = "/subjects/mappings.tsv", delimiter = '\t', quoteCharacter = '`', emptyValue = "")
    void matchesRecordedServerResults(String source, String destination, String subject, String expected) {
        SubjectMapping mapping = new SubjectMapping(
                new SubjectTransform(source == null ? "" : source, destination == null ? "" : destination));
        String actual = mapping.error().isEmpty() ? mapping.map(subject) : ERROR_PREFIX + mapping.error();
        assertThat(actual).isEqualTo(expected);
    }
}
