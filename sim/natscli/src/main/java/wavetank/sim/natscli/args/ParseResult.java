package wavetank.sim.natscli.args;

import java.util.List;

/** What became of a command line; a {@code path} is the names of the commands, from the outermost on. */
public sealed interface ParseResult<A> {
    /** It names a command that can run. */
    record Run<A>(A action, ParsedArgs args, List<String> path) implements ParseResult<A> {}

    /** Help was asked for, or no command was named. */
    record Help<A>(String page, List<String> path) implements ParseResult<A> {}

    /** {@code --version}. */
    record Version<A>() implements ParseResult<A> {}

    /**
     * It cannot run.
     *
     * @param message the complaint
     * @param usage the page that goes with it, or empty: then the complaint is printed as any other error is
     */
    record Invalid<A>(String message, String usage) implements ParseResult<A> {}
}
