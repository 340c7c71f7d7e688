package wavetank.sim.cluster.cron;

import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.core.stream.schedule.CronEvaluator;

/**
 * A {@link CronEvaluator} backed by cron-utils, restricted to the syntax that nats-server accepts. The library is
 * loaded only when the first expression is evaluated.
 */
public final class CronUtilsEvaluator implements CronEvaluator {
    @Override
    public Optional<Instant> next(String expression, ZonedDateTime after) {
        try {
            return Library.next(expression, after);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Holds every reference to cron-utils, so that runs without cron schedules never load it. */
    private static final class Library {
        private static final int[] FIELD_MIN = {0, 0, 0, 1, 1, 0};
        private static final int[] FIELD_MAX = {59, 59, 23, 31, 12, 6};

        /** One list item: a wildcard, value or range, with an optional step. */
        private static final Pattern ITEM =
                Pattern.compile("(?<range>\\*|(?<first>\\w+)(?:-\\w+)?)(?:/(?<step>\\d{1,4}))?");

        private static final CronParser PARSER = createParser();

        private static CronParser createParser() {
            CronDefinitionBuilder definition = CronDefinitionBuilder.defineCron();
            definition.withSeconds().withStrictRange().and();
            definition.withMinutes().withStrictRange().and();
            definition.withHours().withStrictRange().and();
            definition.withDayOfMonth().withStrictRange().and();
            definition.withMonth().withStrictRange().and();
            definition
                    .withDayOfWeek()
                    .withValidRange(0, 6)
                    .withMondayDoWValue(1)
                    .withStrictRange()
                    .and();
            return new CronParser(definition.instance());
        }

        static Optional<Instant> next(String expression, ZonedDateTime after) {
            return ExecutionTime.forCron(PARSER.parse(normalize(expression)))
                    .nextExecution(after.withNano(0))
                    .map(ZonedDateTime::toInstant);
        }

        private static String normalize(String expression) {
            String[] fields = expression.strip().split("\\s+");
            if (fields.length != FIELD_MAX.length) {
                throw new IllegalArgumentException("expected six fields: " + expression);
            }
            for (int i = 0; i < fields.length; i++) {
                List<String> items = new ArrayList<>();
                for (String item : fields[i].split(",")) {
                    items.add(normalizeItem(item, i));
                }
                // For nats-server, a wildcard anywhere in a list makes the whole field unrestricted.
                fields[i] = items.contains("*") || items.contains("*/1") ? "*" : String.join(",", items);
            }
            return String.join(" ", fields);
        }

        /**
         * Rewrites the two forms that nats-server accepts and cron-utils does not: {@code ?} as a wildcard, and a step
         * that is larger than the field's range and therefore selects only the first value.
         */
        private static String normalizeItem(String original, int field) {
            String item = original.replace('?', '*');
            Matcher matcher = ITEM.matcher(item);
            if (!matcher.matches()) {
                throw new IllegalArgumentException("invalid list item: " + original);
            }
            String step = matcher.group("step");
            if (step == null || Integer.parseInt(step) <= FIELD_MAX[field] - FIELD_MIN[field]) {
                validate(item, field);
                return item;
            }
            validate(matcher.group("range"), field);
            String first = matcher.group("first");
            return first == null ? Integer.toString(FIELD_MIN[field]) : first;
        }

        /**
         * Parses one item on its own, because normalization may drop all or part of it.
         *
         * @throws IllegalArgumentException if the item is invalid in this field
         */
        private static void validate(String item, int field) {
            List<String> fields = new ArrayList<>(Collections.nCopies(FIELD_MAX.length, "*"));
            fields.set(field, item);
            PARSER.parse(String.join(" ", fields));
        }
    }
}
