package wavetank.sim.serve;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import wavetank.sim.wire.ClientOperationParser;

/**
 * Netty socket layer of a simulated cluster: one loopback listener per server, and the client connections.
 *
 * <p>A single I/O thread parses commands and passes them to the simulator. It makes only the decisions that depend on
 * the wall clock: when timers expire and which clients are slow consumers.
 */
final class SocketServer implements NetworkFrontend {
    /** NATS {@code AUTH_TIMEOUT}. */
    private static final long AUTH_TIMEOUT_SECONDS = 2;

    /** NATS {@code DEFAULT_PING_INTERVAL}. */
    private static final long PING_INTERVAL_SECONDS = 120;

    /** NATS {@code MAX_PENDING_SIZE}. */
    static final long MAX_PENDING_BYTES = 64 << 20;

    /** NATS {@code DEFAULT_FLUSH_DEADLINE}. */
    private static final long WRITE_DEADLINE_SECONDS = 10;

    /** NATS {@code DEFAULT_MAX_CONNECTIONS}. */
    private static final int MAX_CONNECTIONS = 65_536;

    /**
     * Limit in bytes for the pending output of all clients. A client is disconnected if its pending output exceeds what
     * remains of this limit.
     */
    private static final long MAX_TOTAL_PENDING_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private static final int BACKLOG = 512;

    /** How long to retry binding a port that was recently closed, and the pause between attempts. */
    private static final long REBIND_TIMEOUT_NANOS = 2_000_000_000L;

    private static final long REBIND_INTERVAL_NANOS = 5_000_000;

    /** Receives the inputs from the sockets on behalf of the simulator. */
    interface InputSink {
        /** Queues an input, blocking while the queue is full. */
        void put(ExternalInput input);

        /** Returns whether so much input is queued that reading should pause. */
        boolean isOverloaded();
    }

    /** Handler of one client connection. */
    private final class ClientHandler extends ChannelInboundHandlerAdapter {
        private final int server;
        private final long number;
        private final ClientOperationParser parser = new ClientOperationParser();
        private final AtomicLong pendingBytes = new AtomicLong();

        /** Last time a write completed or nothing was pending. */
        private volatile long lastProgressNanos = System.nanoTime();

        private final Channel channel;
        private byte[] chunk = new byte[0];
        private @Nullable ScheduledFuture<?> authTimer;
        private @Nullable ScheduledFuture<?> pingTimer;

        ClientHandler(int server, long number, Channel channel) {
            this.server = server;
            this.number = number;
            this.channel = channel;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            clientHandlers.put(number, this);
            inputs.put(new ExternalInput.Connected(number, server));
            authTimer = context.executor()
                    .schedule(
                            () -> inputs.put(new ExternalInput.AuthTimeout(number)),
                            AUTH_TIMEOUT_SECONDS,
                            TimeUnit.SECONDS);
            pingTimer = context.executor()
                    .scheduleAtFixedRate(
                            () -> inputs.put(new ExternalInput.PingTimer(number)),
                            AUTH_TIMEOUT_SECONDS,
                            PING_INTERVAL_SECONDS,
                            TimeUnit.SECONDS);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf buffer = (ByteBuf) message;
            int length = buffer.readableBytes();
            if (chunk.length < length) {
                chunk = new byte[length];
            }
            buffer.readBytes(chunk, 0, length);
            buffer.release();
            parser.parse(chunk, 0, length, command -> inputs.put(new ExternalInput.CommandReceived(number, command)));
            if (inputs.isOverloaded() || readPausedServers.contains(server)) {
                channel.config().setAutoRead(false);
                throttledClients.put(number, this);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            cancel(authTimer);
            cancel(pingTimer);
            throttledClients.remove(number);
            connectionCount.decrementAndGet();
            if (clientHandlers.remove(number) != null) {
                inputs.put(new ExternalInput.Disconnected(number));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            closeChannel(context.channel());
        }

        void write(byte[] bytes) {
            long clientPendingBytes = pendingBytes.addAndGet(bytes.length);
            long remainingTotalBytes = MAX_TOTAL_PENDING_BYTES - totalPendingBytes.addAndGet(bytes.length);
            if (clientPendingBytes == bytes.length) {
                lastProgressNanos = System.nanoTime();
            }
            if (clientPendingBytes > maxPendingBytes || clientPendingBytes > remainingTotalBytes) {
                onWritten(bytes.length);
                closeChannel(channel);
                return;
            }
            channel.writeAndFlush(Unpooled.wrappedBuffer(bytes)).addListener(done -> onWritten(bytes.length));
        }

        private void onWritten(int length) {
            lastProgressNanos = System.nanoTime();
            pendingBytes.addAndGet(-length);
            totalPendingBytes.addAndGet(-length);
        }

        /** Returns whether pending output has made no progress within the write deadline. */
        boolean isPastWriteDeadline(long now) {
            return pendingBytes.get() > 0 && now - lastProgressNanos > TimeUnit.SECONDS.toNanos(WRITE_DEADLINE_SECONDS);
        }

        /** Closes the connection on the I/O thread, because the client may be closing it concurrently. */
        void close(boolean reset) {
            clientHandlers.remove(number);
            channel.eventLoop().execute(() -> {
                if (reset && channel.isOpen()) {
                    channel.config().setOption(ChannelOption.SO_LINGER, 0);
                    closeChannel(channel);
                } else {
                    Future<?> forcedClose = channel.eventLoop()
                            .schedule(() -> closeChannel(channel), WRITE_DEADLINE_SECONDS, TimeUnit.SECONDS);
                    channel.closeFuture().addListener(done -> cancel(forcedClose));
                    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
                }
            });
        }
    }

    private final InputSink inputs;
    private final List<Integer> ports;
    private final long maxPendingBytes;
    private final EventLoopGroup ioGroup;

    /** The thread that opens and closes the listeners. It never blocks, so callers can safely wait for it. */
    private final EventLoopGroup acceptGroup;

    /** Listener by server; null while the server is not listening. */
    private final List<@Nullable Channel> listeners;

    private final List<@Nullable Channel> httpListeners;
    private final List<Integer> httpPorts;
    private final Map<Long, HttpHandler> httpHandlers = new ConcurrentHashMap<>();
    private final Map<Long, ClientHandler> clientHandlers = new ConcurrentHashMap<>();
    private final Map<Long, ClientHandler> throttledClients = new ConcurrentHashMap<>();

    /** Servers that do not read from their clients. */
    private final Set<Integer> readPausedServers = ConcurrentHashMap.newKeySet();

    private final AtomicLong totalPendingBytes = new AtomicLong();
    private final AtomicLong lastConnectionId = new AtomicLong();
    private final AtomicInteger connectionCount = new AtomicInteger();

    /**
     * Creates a server without open listeners.
     *
     * @param maxPendingBytes pending bytes above which a client is disconnected as a slow consumer
     */
    SocketServer(InputSink inputs, List<Integer> ports, long maxPendingBytes) {
        this.inputs = inputs;
        this.maxPendingBytes = maxPendingBytes;
        this.ports = new ArrayList<>(ports);
        this.listeners = new ArrayList<>(Collections.nCopies(ports.size(), null));
        this.httpListeners = new ArrayList<>(listeners);
        this.httpPorts = new ArrayList<>(Collections.nCopies(ports.size(), 0));
        this.ioGroup = newEventLoopGroup("wavetank-sockets");
        this.acceptGroup = newEventLoopGroup("wavetank-listeners");
        var unused = ioGroup.scheduleAtFixedRate(this::closeSlowConsumers, 1, 1, TimeUnit.SECONDS);
    }

    private static EventLoopGroup newEventLoopGroup(String name) {
        ThreadFactory factory = body -> {
            Thread thread = new Thread(body, name);
            thread.setDaemon(true);
            return thread;
        };
        return new MultiThreadIoEventLoopGroup(1, factory, NioIoHandler.newFactory());
    }

    private void closeSlowConsumers() {
        long now = System.nanoTime();
        for (ClientHandler handler : clientHandlers.values()) {
            if (handler.isPastWriteDeadline(now)) {
                closeChannel(handler.channel);
            }
        }
    }

    /**
     * Opens a server's client listener.
     *
     * @return the port; a free one if 0 was configured
     */
    int listen(int server) {
        Channel listener = bind(ports.get(server), new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                accept(server, channel);
            }
        });
        listeners.set(server, listener);
        int port = ((InetSocketAddress) listener.localAddress()).getPort();
        ports.set(server, port);
        return port;
    }

    /** Returns the number of open client connections. */
    int connectionCount() {
        return connectionCount.get();
    }

    private void accept(int server, SocketChannel channel) {
        if (connectionCount.incrementAndGet() > MAX_CONNECTIONS) {
            connectionCount.decrementAndGet();
            closeChannel(channel);
            return;
        }
        channel.pipeline().addLast(new ClientHandler(server, lastConnectionId.incrementAndGet(), channel));
    }

    /** Opens a server's monitoring listener and returns its port; a free one if {@code port} is 0. */
    int listenHttp(int server, int port) {
        Channel listener = bind(port, new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                channel.pipeline()
                        .addLast(
                                new HttpServerCodec(),
                                new HttpHandler(server, lastConnectionId.incrementAndGet(), channel));
            }
        });
        httpListeners.set(server, listener);
        httpPorts.set(server, ((InetSocketAddress) listener.localAddress()).getPort());
        return httpPorts.get(server);
    }

    /** Opens the control listener, which is independent of the servers, on a free port and returns the port. */
    int listenForControl() {
        Channel listener = bind(0, new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                channel.pipeline().addLast(new ControlChannelHandler(inputs));
            }
        });
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    private Channel bind(int port, ChannelInitializer<SocketChannel> handlers) {
        ChannelFuture bound = new ServerBootstrap()
                .group(acceptGroup, ioGroup)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(handlers)
                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new ServedCluster.PortInUseException("cannot listen on " + InfoMessages.HOST + ":" + port + ": "
                    + bound.cause().getMessage());
        }
        return bound.channel();
    }

    /** Handler of one monitoring connection: reads a request, writes the response and closes. */
    private final class HttpHandler extends SimpleChannelInboundHandler<HttpRequest> {
        private static final int TIMEOUT_SECONDS = 10;

        private final int server;
        private final long connectionId;
        private final Channel channel;
        private boolean receivedRequest;
        private @Nullable ScheduledFuture<?> deadline;

        HttpHandler(int server, long connectionId, Channel channel) {
            this.server = server;
            this.connectionId = connectionId;
            this.channel = channel;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            deadline = context.executor().schedule(() -> closeChannel(channel), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, HttpRequest request) {
            if (receivedRequest) {
                return;
            }
            receivedRequest = true;
            boolean isGetOrHead =
                    request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
            if (isGetOrHead && request.decoderResult().isSuccess()) {
                httpHandlers.put(connectionId, this);
                inputs.put(new ExternalInput.MonitoringRequest(connectionId, server, request.uri()));
            } else {
                respond(MonitoringEndpoint.BAD_REQUEST);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            httpHandlers.remove(connectionId);
            cancel(deadline);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            closeChannel(context.channel());
        }

        /** Sends the response and closes the connection. The codec omits the body if the request was HEAD. */
        void respond(MonitoringEndpoint.Response response) {
            ByteBuf body = Unpooled.wrappedBuffer(response.body().getBytes(StandardCharsets.UTF_8));
            FullHttpResponse http = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()), body);
            http.headers()
                    .set("Content-Type", response.contentType())
                    .set("Access-Control-Allow-Origin", "*")
                    .setInt("Content-Length", body.readableBytes())
                    .set("Connection", "close");
            channel.writeAndFlush(http).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void sendHttpResponse(long connection, MonitoringEndpoint.Response response) {
        HttpHandler handler = httpHandlers.remove(connection);
        if (handler != null) {
            handler.respond(response);
        }
    }

    private static void cancel(@Nullable Future<?> timer) {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    static void closeChannel(Channel channel) {
        channel.close().addListener(done -> {});
    }

    /** Resumes reading from throttled clients, except those of servers that do not read. */
    void resumeReading() {
        if (!throttledClients.isEmpty()) {
            for (ClientHandler handler : new ArrayList<>(throttledClients.values())) {
                if (!readPausedServers.contains(handler.server) && throttledClients.remove(handler.number) != null) {
                    handler.channel.config().setAutoRead(true);
                }
            }
        }
    }

    @Override
    public void setReading(int server, boolean reading) {
        if (reading) {
            readPausedServers.remove(server);
        } else {
            readPausedServers.add(server);
        }
    }

    @Override
    public void send(long connection, byte[] bytes) {
        ClientHandler handler = clientHandlers.get(connection);
        if (handler != null) {
            handler.write(bytes);
        }
    }

    @Override
    public void close(long connection, boolean reset) {
        ClientHandler handler = clientHandlers.get(connection);
        if (handler != null) {
            handler.close(reset);
        }
    }

    /** Opens the listeners of a new server, on the ports after the previous server's if they are free. */
    @Override
    public void addServer(int server) {
        ports.add(nextPort(ports));
        httpPorts.add(nextPort(httpPorts));
        listeners.add(null);
        httpListeners.add(null);
        int port = listenOnPreferredOrFreePort(ports, server, () -> listen(server));
        int httpPort = httpPorts.get(server) == 0
                ? 0
                : listenOnPreferredOrFreePort(httpPorts, server, () -> listenHttp(server, httpPorts.get(server)));
        ioGroup.execute(() -> inputs.put(new ExternalInput.ListenerStarted(server, port, httpPort)));
    }

    private static int nextPort(List<Integer> assignedPorts) {
        int last = assignedPorts.get(assignedPorts.size() - 1);
        return last == 0 || last == ServedCluster.MAX_PORT ? 0 : last + 1;
    }

    /** Binds the preferred port, or any free port if it is in use. */
    private static int listenOnPreferredOrFreePort(List<Integer> portList, int server, IntSupplier bind) {
        try {
            return bind.getAsInt();
        } catch (ServedCluster.PortInUseException e) {
            portList.set(server, 0);
            return bind.getAsInt();
        }
    }

    @Override
    public void setAccepting(int server, boolean accepting) {
        Channel listener = listeners.get(server);
        if (accepting && listener == null) {
            retryBind(() -> listen(server));
        } else if (!accepting && listener != null) {
            listeners.set(server, null);
            listener.close().syncUninterruptibly();
        }
    }

    @Override
    public void setMonitoringEnabled(int server, boolean enabled) {
        Channel httpListener = httpListeners.get(server);
        if (enabled && httpListener == null && httpPorts.get(server) > 0) {
            retryBind(() -> listenHttp(server, httpPorts.get(server)));
        } else if (!enabled && httpListener != null) {
            httpListeners.set(server, null);
            httpListener.close().syncUninterruptibly();
        }
    }

    /**
     * Retries a bind until it succeeds or times out. The NIO selector, or a child process forked while the socket was
     * still open, may briefly hold a port that was just closed.
     */
    private static void retryBind(Runnable bind) {
        long deadline = System.nanoTime() + REBIND_TIMEOUT_NANOS;
        while (true) {
            try {
                bind.run();
                return;
            } catch (ServedCluster.PortInUseException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                LockSupport.parkNanos(REBIND_INTERVAL_NANOS);
            }
        }
    }

    void shutDown() {
        for (int server = 0; server < listeners.size(); server++) {
            setAccepting(server, false);
            setMonitoringEnabled(server, false);
        }
        for (ClientHandler handler : new ArrayList<>(clientHandlers.values())) {
            handler.close(false);
        }
        acceptGroup.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
        ioGroup.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
