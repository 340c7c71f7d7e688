package wavetank.sim.net;

/** The {@link Link} of every ordered pair of servers. */
public final class LinkMatrix {
    private int servers;
    private Link[] links;

    /** Creates disconnected links that all have the latency {@code initial}. */
    public LinkMatrix(int servers, Latency initial) {
        this.servers = servers;
        this.links = new Link[servers * servers];
        for (int number = 0; number < links.length; number++) {
            links[number] = new Link(number, initial);
        }
    }

    /** Adds the links of one more server. Existing links keep their numbers. */
    public void addServer(Latency initial) {
        Link[] grown = new Link[(servers + 1) * (servers + 1)];
        int number = links.length;
        for (int from = 0; from <= servers; from++) {
            for (int to = 0; to <= servers; to++) {
                boolean isNew = from == servers || to == servers;
                grown[from * (servers + 1) + to] = isNew ? new Link(number++, initial) : link(from, to);
            }
        }
        links = grown;
        servers++;
    }

    /** Returns the link from one server to another. */
    public Link link(int from, int to) {
        return links[from * servers + to];
    }

    public boolean isConnected(int from, int to) {
        return link(from, to).isConnected();
    }

    /**
     * Opens or closes the connection between two servers in both directions. Closing drops stalled and in-flight
     * messages.
     */
    public void connect(int a, int b, boolean up) {
        link(a, b).connect(up);
        link(b, a).connect(up);
    }

    /**
     * Closes the connection gracefully from the {@code from} side, as TCP does when a process exits. Messages that it
     * has written are still delivered unless a new connection opens first; messages sent to it are lost.
     */
    public void closeGracefully(int from, int to) {
        link(from, to).drain();
        link(to, from).connect(false);
    }
}
