package wavetank.sim.natscli.client;

import wavetank.sim.gocompat.GoQuoting;

/** Client-side validation of stream and consumer names (jsm.go {@code IsValidName}). */
public final class AssetNames {
    private static final String FORBIDDEN = ">*. /\\\0";

    private AssetNames() {}

    static boolean isValid(String name) {
        return !name.isEmpty() && name.chars().noneMatch(c -> FORBIDDEN.indexOf(c) >= 0);
    }

    public static void checkStream(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(quote(name) + " is not a valid stream name");
        }
    }

    public static void checkConsumer(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(quote(name) + " is not a valid consumer name");
        }
    }

    /** Quotes a string like Go's {@code %q}. */
    public static String quote(String text) {
        return GoQuoting.quote(text);
    }
}
