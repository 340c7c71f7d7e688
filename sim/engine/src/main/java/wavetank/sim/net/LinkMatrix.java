package wavetank.sim.net;

/** The links between servers, by ordered pair. */
public final class LinkMatrix {
    private int servers;
    private Link[] links;

    /** {@code initial}: the latency of every link until it is set otherwise. */
    public LinkMatrix(int servers, Latency initial) {
        this.servers = servers;
        this.links = new Link[servers * servers];
        for (int number = 0; number < links.length; number++) {
            links[number] = new Link(number, initial);
        }
    }

    /** Links from and to one server more, and its own; those there are keep their numbers. */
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

    /** The link from one server to another. */
    public Link link(int from, int to) {
        return links[from * servers + to];
    }

    public boolean isConnected(int from, int to) {
        return link(from, to).isConnected();
    }

    /** Opens or closes the connection between two servers, both ways; a closed one loses what is stalled on it and what is under way. */
    public void connect(int a, int b, boolean up) {
        link(a, b).connect(up);
        link(b, a).connect(up);
    }

    /**
     * Closes the connection of two servers in good order on the side of {@code from}, as TCP does for a process that ends by itself: what it has
     * written still arrives, unless there is a new connection before; what is on its way to it is lost.
     */
    public void closeGracefully(int from, int to) {
        link(from, to).drain();
        link(to, from).connect(false);
    }
}
