package wavetank.sim.natscli.stream;

import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.ByteSizeParser;

/**
 * The {@code --max-bytes} and {@code --max-msg-size} flags in bytes, 0 if unset. They are parsed before the CLI
 * connects.
 */
record StreamSizeFlags(long maxBytes, long maxMsgSize) {
    private static final int INT_BITS = 32;

    static StreamSizeFlags parse(ParsedArgs args) throws CommandException {
        return new StreamSizeFlags(parseSize(args.string("max-bytes")), parseSize(args.string("max-msg-size")));
    }

    private static long parseSize(String text) throws CommandException {
        return text.isEmpty() ? 0 : ByteSizeParser.parse(text, INT_BITS);
    }
}
