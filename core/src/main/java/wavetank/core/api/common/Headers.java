package wavetank.core.api.common;

import java.util.ArrayList;
import java.util.List;

/**
 * The headers of a message, in order.
 *
 * @param size bytes of the header block on the wire; 0 when there are none
 */
public record Headers(List<Header> fields, int size) {
    /** One line of a header block. */
    public record Header(String name, String value) {}

    public static final Headers NONE = new Headers(List.of());

    private static final int VERSION_LINE = "NATS/1.0\r\n".length();

    public Headers {
        fields = List.copyOf(fields);
        assert size == size(fields) : size;
    }

    public Headers(List<Header> fields) {
        this(fields, size(fields));
    }

    private static int size(List<Header> fields) {
        if (fields.isEmpty()) {
            return 0;
        }
        int size = VERSION_LINE + 2;
        for (Header field : fields) {
            size += field.name().length() + field.value().length() + 4;
        }
        return size;
    }

    public static Headers of(String name, String value) {
        return new Headers(List.of(new Header(name, value)));
    }

    public Headers with(String name, String value) {
        List<Header> extended = new ArrayList<>(fields);
        extended.add(new Header(name, value));
        return new Headers(extended);
    }

    /** Without the headers of that name. */
    public Headers without(String name) {
        return new Headers(
                fields.stream().filter(field -> !field.name().equals(name)).toList());
    }

    /** With that value in place of the one that the name has, or besides the others. */
    public Headers withReplaced(String name, String value) {
        if (get(name).isEmpty()) {
            return with(name, value);
        }
        List<Header> updated = new ArrayList<>(fields);
        updated.replaceAll(field -> field.name().equals(name) ? new Header(name, value) : field);
        return new Headers(updated);
    }

    /** The value of the first header of that name, or empty. */
    public String get(String name) {
        for (Header field : fields) {
            if (field.name().equals(name)) {
                return field.value();
            }
        }
        return "";
    }

    /** Whether there is a header of that name, be it empty. */
    public boolean has(String name) {
        for (Header field : fields) {
            if (field.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    public boolean isEmpty() {
        return fields.isEmpty();
    }
}
