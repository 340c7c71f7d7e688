package wavetank.sim.natscli.stream;

import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.common.ByteSizeParser;

/** {@code --max-bytes} and {@code --max-msg-size}, read before anything else happens; 0 where the flag is absent. */
record StreamSizeFlags(long maxBytes, long maxMsgSize) {
    private static final int INT_BITS = 32;

    static StreamSizeFlags parse(ParsedArgs args) throws CommandException {
        return new StreamSizeFlags(parseSize(args.string("max-bytes")), parseSize(args.string("max-msg-size")));
    }

    private static long parseSize(String text) throws CommandException {
        return text.isEmpty() ? 0 : ByteSizeParser.parse(text, INT_BITS);
    }
}
