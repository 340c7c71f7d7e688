package wavetank.sim.json;

/** The options in a client's {@code CONNECT} (NATS {@code ClientOpts}). Omitted options have the server's defaults. */
public record ConnectOptions(
        boolean verbose,
        boolean pedantic,
        boolean echo,
        boolean headers,
        boolean noResponders,
        String user,
        String password,
        String account,
        boolean newAccount,
        String name,
        String language,
        String version,
        int protocol) {
    /** The options of a client that has not sent {@code CONNECT} yet. */
    public static final ConnectOptions NONE =
            new ConnectOptions(false, false, true, false, false, "", "", "", false, "", "", "", 0);
}
