package wavetank.core.stream.schedule;

import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A cron expression with six fields: second, minute, hour, day of month, month and day of week. */
final class Cron {
    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");
    private static final int FIELDS = 6;
    private static final int YEARS = 5;

    /** The matching values of a field as a bit set. {@code any} is set if the field is a wildcard. */
    private record Field(long bits, boolean any) {
        boolean fits(int number) {
            return (bits >> number & 1) == 1;
        }
    }

    private static final class BadPatternException extends RuntimeException {}

    private final Field second;
    private final Field minute;
    private final Field hour;
    private final Field day;
    private final Field month;
    private final Field weekday;

    private Cron(String[] fields) {
        second = field(fields[0], 0, 59, List.of());
        minute = field(fields[1], 0, 59, List.of());
        hour = field(fields[2], 0, 23, List.of());
        day = field(fields[3], 1, 31, List.of());
        month = field(fields[4], 1, 12, MONTHS);
        weekday = field(fields[5], 0, 6, DAYS);
    }

    /** Parses a pattern, or returns null if it is invalid. */
    static @Nullable Cron parse(String pattern) {
        String[] fields = pattern.strip().split("\\s+");
        try {
            return fields.length == FIELDS ? new Cron(fields) : null;
        } catch (BadPatternException e) {
            return null;
        }
    }

    /** Parses a field of the form {@code a,b-c,d/step}. Names map to consecutive numbers starting at {@code min}. */
    private static Field field(String text, int min, int max, List<String> names) {
        long bits = 0;
        boolean any = false;
        for (String part : text.split(",")) {
            String[] range = part.split("/", 2);
            int step = range.length == 2 ? number(range[1], List.of(), 0) : 1;
            String[] ends = range[0].split("-", 2);
            boolean open = ends[0].equals("*") || ends[0].equals("?");
            int from = open ? min : number(ends[0], names, min);
            int to = open || (ends.length == 1 && range.length == 2)
                    ? max
                    : ends.length == 2 ? number(ends[1], names, min) : from;
            if (step == 0 || from < min || to > max || from > to) {
                throw new BadPatternException();
            }
            for (int each = from; each <= to; each += step) {
                bits |= 1L << each;
            }
            any |= open && step == 1;
        }
        return new Field(bits, any);
    }

    private static int number(String text, List<String> names, int first) {
        int name = names.indexOf(text.toLowerCase(Locale.ROOT));
        if (name >= 0) {
            return first + name;
        }
        if (!text.matches("\\d{1,4}")) {
            throw new BadPatternException();
        }
        return Integer.parseInt(text);
    }

    /** Returns the first matching time after the given one, or null if there is none within five years. */
    @Nullable
    ZonedDateTime after(ZonedDateTime time) {
        ZonedDateTime next = time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        int last = next.getYear() + YEARS;
        while (next.getYear() <= last) {
            if (!month.fits(next.getMonthValue())) {
                next = next.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1).plusMonths(1);
            } else if (!fitsDay(next)) {
                next = next.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!hour.fits(next.getHour())) {
                next = next.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!minute.fits(next.getMinute())) {
                next = next.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
            } else if (!second.fits(next.getSecond())) {
                next = next.plusSeconds(1);
            } else {
                return next;
            }
        }
        return null;
    }

    /** Returns whether the day matches. If both day fields are restricted, matching either is enough. */
    private boolean fitsDay(ZonedDateTime time) {
        boolean inMonth = day.fits(time.getDayOfMonth());
        boolean inWeek = weekday.fits(time.getDayOfWeek().getValue() % DAYS.size());
        return day.any() || weekday.any() ? inMonth && inWeek : inMonth || inWeek;
    }
}
