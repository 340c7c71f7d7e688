package wavetank.sim.serve;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;

/**
 * Handles one {@code wavetank ctl} connection: reads a command line, writes the response and closes. It works even if
 * all servers are down.
 */
final class ControlChannelHandler extends ChannelInboundHandlerAdapter {
    private static final int MAX_LINE_LENGTH = 65_536;

    private final SocketServer.InputSink inputs;
    private final StringBuilder line = new StringBuilder();

    ControlChannelHandler(SocketServer.InputSink inputs) {
        this.inputs = inputs;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf buffer = (ByteBuf) message;
        line.append(buffer.toString(StandardCharsets.UTF_8));
        buffer.release();
        int end = line.indexOf("\n");
        if (end >= 0) {
            Channel channel = context.channel();
            context.pipeline().remove(this);
            inputs.put(
                    new ExternalInput.ControlCommand(line.substring(0, end), response -> respond(channel, response)));
        } else if (line.length() > MAX_LINE_LENGTH) {
            SocketServer.closeChannel(context.channel());
        }
    }

    private static void respond(Channel channel, ControlResponse response) {
        channel.writeAndFlush(Unpooled.wrappedBuffer(response.toJson())).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        SocketServer.closeChannel(context.channel());
    }
}
