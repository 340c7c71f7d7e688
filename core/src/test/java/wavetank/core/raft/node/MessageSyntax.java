package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.raft.Message;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/** Formats and parses messages in the syntax of the interaction scripts. */
final class MessageSyntax {
    private MessageSyntax() {}

    // ---- formatting

    static String format(Message message) {
        String position = " term=" + message.term + " prev=" + message.prevTerm + ":" + message.prevIndex + " commit="
                + message.commit;
        return switch (message.kind) {
            case Message.APPEND_ENTRY ->
                (message.batch().entryCount() == 0 ? "heartbeat" : "append " + formatEntries(message)) + position;
            case Message.CATCHUP_ENTRY ->
                "catchup " + formatEntries(message) + position + " leaderterm=" + message.leaderTerm;
            case Message.APPEND_RESPONSE -> formatResponse(message) + " " + message.term + ":" + message.index;
            case Message.VOTE_REQUEST ->
                "vote? term=" + message.term + " last=" + message.prevTerm + ":" + message.prevIndex;
            case Message.VOTE_RESPONSE ->
                "vote " + (message.success ? "granted" : "refused") + (message.empty ? " empty" : "") + " term="
                        + message.term;
            case Message.PROPOSAL -> "propose " + formatEntries(message);
            case Message.REMOVE_PEER -> "remove " + RaftHarness.name((int) message.index);
            default -> throw new AssertionError(message);
        };
    }

    private static String formatEntries(Message message) {
        return RaftTestFormat.withServerNames(RaftTestFormat.entries(message.batch()));
    }

    private static String formatResponse(Message message) {
        if (message.success) {
            return "ack";
        }
        return message.inbox != 0 ? "request catch-up after" : "reject stale term, at";
    }

    // ---- parsing

    /**
     * Parses one of {@code vote? term=2 last=1:1}, {@code vote granted|refused [empty] term=2},
     * {@code append x ... term=1 prev=1:1 commit=1}, {@code heartbeat term=1 prev=1:1 commit=1},
     * {@code catchup x ... term=1 prev=1:1 commit=1 leaderterm=1}, {@code ack 1:2} and {@code stale 5:2}.
     */
    static Message parse(List<String> words) {
        Message message = new Message();
        List<String> args = words.subList(1, words.size());
        message.term = InteractionContext.numberOption(args, "term", 0);
        switch (words.get(0)) {
            case "vote?" -> {
                message.kind = Message.VOTE_REQUEST;
                parsePosition(message, InteractionContext.option(args, "last", "0:0"));
            }
            case "vote" -> {
                message.kind = Message.VOTE_RESPONSE;
                message.success = args.contains("granted");
                message.empty = args.contains("empty");
            }
            case "append", "heartbeat" -> parseAppend(message, Message.APPEND_ENTRY, args);
            case "catchup" -> parseAppend(message, Message.CATCHUP_ENTRY, args);
            case "ack", "stale" -> {
                message.kind = Message.APPEND_RESPONSE;
                message.success = words.get(0).equals("ack");
                message.term = parsePart(args.get(0), 0);
                message.index = parsePart(args.get(0), 1);
            }
            default -> throw new IllegalArgumentException(words.toString());
        }
        return message;
    }

    private static void parseAppend(Message message, byte kind, List<String> words) {
        message.kind = kind;
        message.commit = InteractionContext.numberOption(words, "commit", 0);
        message.leaderTerm = InteractionContext.numberOption(words, "leaderterm", 0);
        parsePosition(message, InteractionContext.option(words, "prev", "0:0"));
        message.entries = parseEntries(
                words.stream().filter(word -> word.indexOf('=') < 0).toList());
    }

    private static void parsePosition(Message message, String termAndIndex) {
        message.prevTerm = parsePart(termAndIndex, 0);
        message.prevIndex = parsePart(termAndIndex, 1);
    }

    private static long parsePart(String termAndIndex, int partIndex) {
        return Long.parseLong(termAndIndex.split(":", -1)[partIndex]);
    }

    /**
     * Parses entries such as {@code x}, {@code add:n4}, {@code remove:n3} and {@code transfer:n2}. An empty list yields
     * a heartbeat.
     */
    static EntryBatch parseEntries(List<String> names) {
        List<Entry> entries = new ArrayList<>();
        names.forEach(name -> entries.add(parseEntry(name)));
        return entries.isEmpty() ? EntryBatch.EMPTY : EntryBatch.of(entries);
    }

    private static Entry parseEntry(String word) {
        String[] parts = word.split(":", -1);
        return switch (parts[0]) {
            case "add" -> new Entry.AddPeer(InteractionContext.parseServerIndex(parts[1]));
            case "remove" -> new Entry.RemovePeer(InteractionContext.parseServerIndex(parts[1]));
            case "transfer" -> new Entry.LeaderTransfer(InteractionContext.parseServerIndex(parts[1]));
            default -> TestOperation.command(word);
        };
    }
}
