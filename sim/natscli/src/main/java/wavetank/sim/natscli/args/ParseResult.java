package wavetank.sim.natscli.args;

import java.util.List;

/** The result of parsing a command line. Each {@code path} lists the command names, outermost first. */
public sealed interface ParseResult<A> {
    /** A valid command line and the action to run. */
    record Run<A>(A action, ParsedArgs args, List<String> path) implements ParseResult<A> {}

    /** A request for help, or a command line without a command. */
    record Help<A>(String page, List<String> path) implements ParseResult<A> {}

    /** A request for the version. */
    record Version<A>() implements ParseResult<A> {}

    /**
     * An invalid command line.
     *
     * @param message the error message
     * @param usage the usage page to print with it; empty to print only the error
     */
    record Invalid<A>(String message, String usage) implements ParseResult<A> {}
}
