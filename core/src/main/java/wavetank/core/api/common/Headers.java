package wavetank.core.api.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The ordered, immutable headers of a message.
 *
 * @param size wire size of the header block in bytes; 0 if there are no headers
 */
public record Headers(List<Header> fields, int size) {
    /** One line of a header block. */
    public record Header(String name, String value) {
        public Header {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(value, "value");
        }
    }

    public static final Headers NONE = new Headers(List.of());

    private static final int VERSION_LINE_LENGTH = "NATS/1.0\r\n".length();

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
        int size = VERSION_LINE_LENGTH + 2;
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

    /** Returns a copy without any header of the given name. */
    public Headers without(String name) {
        return new Headers(
                fields.stream().filter(field -> !field.name().equals(name)).toList());
    }

    /**
     * Returns a copy in which the named header has the given value. If the header is missing or its value is empty, a
     * new header is appended.
     */
    public Headers withReplaced(String name, String value) {
        if (get(name).isEmpty()) {
            return with(name, value);
        }
        List<Header> updated = new ArrayList<>(fields);
        updated.replaceAll(field -> field.name().equals(name) ? new Header(name, value) : field);
        return new Headers(updated);
    }

    /** Returns the value of the first header with the given name, or an empty string if there is none. */
    public String get(String name) {
        for (Header field : fields) {
            if (field.name().equals(name)) {
                return field.value();
            }
        }
        return "";
    }

    /** Returns whether a header with the given name is present, even with an empty value. */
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
