package wavetank.core.raft.node;

import java.util.List;
import wavetank.core.raft.Message;

/**
 * Script commands that cut links, delay messages and inject messages.
 * <ul>
 *   <li>{@code cut n1 n2} drops messages from n1 to n2, and {@code split n1 n2} partitions those servers from the
 *       rest.
 *   <li>{@code delay n1 n2} holds back messages from n1 to n2 until {@code deliver n1 n2}; {@code undelay n1 n2}
 *       lets new messages pass again.
 *   <li>{@code heal} reopens all links.
 * </ul>
 */
final class NetworkScriptCommands implements InteractionRunner.CommandSet {
    private final InteractionContext context;

    NetworkScriptCommands(InteractionContext context) {
        this.context = context;
    }

    @Override
    public boolean execute(String verb, List<String> args) {
        RaftHarness harness = context.harness();
        switch (verb) {
            case "cut" -> harness.links.cut(context.id(args.get(0)), context.id(args.get(1)));
            case "split" -> harness.links.split(context.peerSet(args));
            case "heal" -> harness.heal();
            case "delay" -> harness.links.hold(context.id(args.get(0)), context.id(args.get(1)));
            case "undelay" -> harness.links.release(context.id(args.get(0)), context.id(args.get(1)));
            case "deliver" -> harness.deliverHeld(context.id(args.get(0)), context.id(args.get(1)));
            case "from" -> inject(args);
            default -> {
                return false;
            }
        }
        return true;
    }

    /**
     * {@code from n1 to n3 append x term=1 prev=1:1 commit=1} delivers that message to n3 now, as if n1 had sent it.
     */
    private void inject(List<String> args) {
        int from = context.id(args.get(0));
        int to = context.id(args.get(2));
        Message message = MessageSyntax.parse(args.subList(3, args.size()));
        message.from = (byte) from;
        message.to = (byte) to;
        if (message.kind == Message.CATCHUP_ENTRY) {
            message.inbox = currentInbox(context.harness().node(to));
        }
        context.harness().deliver(context.harness().server(to), message);
    }

    /** Returns the inbox of the active catch-up, or of the last completed one. */
    private static long currentInbox(RaftNode node) {
        return node.isCatchingUp() ? node.catchup.inbox() : node.catchup.completedInbox();
    }
}
