package wavetank.sim.importer;

import com.google.common.base.Strings;
import java.util.Comparator;
import java.util.regex.Pattern;

/** Natural sort order for names that contain numbers: {@code n2} before {@code n10}. */
final class NaturalOrder {
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final int PADDED_WIDTH = 20;

    static final Comparator<String> COMPARATOR =
            Comparator.comparing(NaturalOrder::padNumbers).thenComparing(Comparator.naturalOrder());

    private NaturalOrder() {}

    private static String padNumbers(String name) {
        return NUMBER.matcher(name).replaceAll(number -> Strings.padStart(number.group(), PADDED_WIDTH, '0'));
    }
}
