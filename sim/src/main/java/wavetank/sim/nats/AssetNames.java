package wavetank.sim.nats;

import wavetank.sim.nats.cli.GoQuoting;

/** What the client itself accepts as a name (jsm.go {@code IsValidName}). */
final class AssetNames {
    private static final String FORBIDDEN = ">*. /\\\0";

    private AssetNames() {}

    static boolean isValid(String name) {
        return !name.isEmpty() && name.chars().noneMatch(c -> FORBIDDEN.indexOf(c) >= 0);
    }

    static void checkStream(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(quote(name) + " is not a valid stream name");
        }
    }

    static void checkConsumer(String name) throws CommandException {
        if (!isValid(name)) {
            throw CommandException.of(quote(name) + " is not a valid consumer name");
        }
    }

    /** Go {@code %q}. */
    static String quote(String text) {
        return GoQuoting.quote(text);
    }
}
