package wavetank.sim.net;

/** The {@link Link} of every ordered pair of servers. */
public final class LinkMatrix {
    private int serverCount;
    private Link[] links;

    /** Creates disconnected links that all have the latency {@code initialLatency}. */
    public LinkMatrix(int serverCount, Latency initialLatency) {
        this.serverCount = serverCount;
        this.links = new Link[serverCount * serverCount];
        for (int number = 0; number < links.length; number++) {
            links[number] = new Link(number, initialLatency);
        }
    }

    /** Adds the links of one more server. Existing links keep their numbers. */
    public void addServer(Latency initialLatency) {
        Link[] grown = new Link[(serverCount + 1) * (serverCount + 1)];
        int number = links.length;
        for (int from = 0; from <= serverCount; from++) {
            for (int to = 0; to <= serverCount; to++) {
                boolean isNew = from == serverCount || to == serverCount;
                grown[from * (serverCount + 1) + to] = isNew ? new Link(number++, initialLatency) : link(from, to);
            }
        }
        links = grown;
        serverCount++;
    }

    /** Returns the link from one server to another. */
    public Link link(int from, int to) {
        return links[from * serverCount + to];
    }

    public boolean isConnected(int from, int to) {
        return link(from, to).isConnected();
    }

    /**
     * Opens or closes the connection between two servers in both directions. Closing drops stalled and in-flight
     * messages.
     */
    public void setConnected(int a, int b, boolean up) {
        link(a, b).setConnected(up);
        link(b, a).setConnected(up);
    }

    /**
     * Closes the connection gracefully from the {@code from} side, as TCP does when a process exits. Messages that
     * {@code from} has already sent are still delivered unless a new connection opens first. Messages in flight to
     * {@code from} are lost.
     */
    public void closeGracefully(int from, int to) {
        link(from, to).closeAfterInFlightMessages();
        link(to, from).setConnected(false);
    }
}
