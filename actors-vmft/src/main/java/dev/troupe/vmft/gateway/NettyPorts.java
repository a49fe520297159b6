package dev.troupe.vmft.gateway;

import dev.troupe.net.port.ClientPort;
import dev.troupe.net.port.Loops;
import dev.troupe.net.users.Users;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.VmSettings;
import dev.troupe.vmft.protocol.GatewayInput;
import dev.troupe.vmft.protocol.Packet;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateways' real sockets. One thread serves them all, and does nothing but move bytes. */
public final class NettyPorts implements Ports, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NettyPorts.class);

  /** A guest that has just been removed may hold the port for a moment. */
  private static final int ATTEMPTS = 3;

  private static final long SOON_MILLIS = 50;
  private static final long LATER_MILLIS = 1_000;

  private final VmSettings settings;
  private final String node;
  private final String shownHost;
  private final EventLoopGroup loop = Loops.nio("troupe-vm-gateway", 1).group();
  private final Loops shared = new Loops(loop, loop, NioServerSocketChannel.class, false);

  /** A loop that is shut down while it runs tasks may end without closing its channels. */
  private final ChannelGroup channels = new DefaultChannelGroup(loop.next(), true);

  private long lastConnection;

  /** With the host by which others know the node, for ports that listen at all interfaces. */
  public NettyPorts(VmSettings settings, String node, String nodeHost) {
    this.settings = settings;
    this.node = node;
    InetAddress host = settings.access().address();
    this.shownHost = host.isAnyLocalAddress() ? nodeHost : host.getHostAddress();
  }

  @Override
  public Runnable listen(GuestSpec spec, ActorRef<GatewayInput> gateway) {
    return open(spec, gateway::tell);
  }

  Runnable open(GuestSpec spec, Consumer<GatewayInput> gateway) {
    int port = spec.port() == 0 ? 0 : spec.port() + settings.portOffset();
    Listener listener = new Listener(spec.name(), port, gateway);
    onLoop(listener::tryOwnPort);
    return () -> onLoop(listener::close);
  }

  private void onLoop(Runnable work) {
    try {
      loop.execute(work);
    } catch (RejectedExecutionException closed) {
      LOG.debug("The gateways' sockets are closed already", closed);
    }
  }

  @Override
  public void close() {
    onLoop(
        () -> {
          var unusedClose = channels.close();
        });
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000);
  }

  private static void setOptions(ServerBootstrap server) {
    server.childOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    // A failed write must not discard the client's unread input.
    server.childOption(ChannelOption.AUTO_CLOSE, false);
    // Each end but the guest's own close is a reset, also when this process is killed.
    server.childOption(ChannelOption.SO_LINGER, 0);
  }

  private final class Listener {
    private final String guest;
    private final Consumer<GatewayInput> gateway;
    private final int port;
    private final ClientPort sockets;
    private Channel server;
    private boolean isClosed;
    private int failures;

    Listener(String guest, int port, Consumer<GatewayInput> gateway) {
      this.guest = guest;
      this.sockets = new ClientPort("guest " + guest, settings.access(), new Users(), shared);
      this.port = port;
      this.gateway = gateway;
    }

    /** While its own port is taken it listens at a free one, and keeps trying. */
    void tryOwnPort() {
      if (isClosed) {
        return;
      }
      if (port > 65_535) {
        useFreePort("there is no port " + port);
        return;
      }
      bind(
          port,
          "",
          problem -> {
            if (++failures == ATTEMPTS) {
              useFreePort(problem);
            }
            long wait = failures < ATTEMPTS ? SOON_MILLIS : LATER_MILLIS;
            var unused = loop.schedule(this::tryOwnPort, wait, TimeUnit.MILLISECONDS);
          });
    }

    private void useFreePort(String problem) {
      bind(0, problem, worse -> tell(0, worse));
    }

    private void bind(int at, String problem, Consumer<String> refused) {
      ChannelFuture bound = sockets.listen(at, NettyPorts::setOptions, this::serve);
      var unused =
          bound.addListener(
              done -> {
                if (!done.isSuccess()) {
                  refused.accept("cannot listen at port " + at + ": " + done.cause().getMessage());
                  return;
                }
                closeServer();
                server = bound.channel();
                channels.add(server);
                if (isClosed) {
                  closeServer();
                } else {
                  tell(((InetSocketAddress) server.localAddress()).getPort(), problem);
                }
              });
    }

    private void tell(int actual, String problem) {
      if (!problem.isEmpty()) {
        LOG.warn("The gateway of guest {} has port {}: {}", guest, actual, problem);
      }
      gateway.accept(new Gateway.Listening(new Endpoint(node, shownHost, actual, problem)));
    }

    void close() {
      isClosed = true;
      closeServer();
    }

    private void closeServer() {
      if (server != null) {
        var unused = server.close();
      }
    }

    private void serve(Channel client, boolean admitted) {
      SocketChannel channel = (SocketChannel) client;
      if (!admitted || ClientPort.refusal(client, "guest " + guest, false).isPresent()) {
        var unused = channel.close();
        return;
      }

      channels.add(channel);
      channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(Packet.WINDOW / 2));

      channel
          .pipeline()
          .addLast(
              new NettySocket(
                  ++lastConnection, channel, NettyPorts.this::onLoop, settings.linger(), gateway));
    }
  }
}
