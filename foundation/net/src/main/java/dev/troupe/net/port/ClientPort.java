package dev.troupe.net.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.peer.Peers;
import dev.troupe.net.tls.ClientPortTls;
import dev.troupe.net.tls.PemFiles;
import dev.troupe.net.users.Users;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens for outside clients, and takes those that its {@link PortAccess} allows. */
public final class ClientPort implements AutoCloseable {
  /** How many threads a port has, unless it is given some. */
  public static final int THREADS =
      Math.max(1, Math.min(8, Runtime.getRuntime().availableProcessors() / 2));

  private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);
  private static final long CLOSE_MILLIS = 5_000;

  /** Tells a {@link ClientLogin} the limit of its connection's port. */
  static final AttributeKey<ConnectionLimit> LIMIT =
      AttributeKey.valueOf(ClientPort.class, "limit");

  /** Set for another account of this machine; see {@link PortAccess#stranger}. */
  static final AttributeKey<String> STRANGER = AttributeKey.valueOf(ClientPort.class, "stranger");

  /** Connections beyond the limit that stay long enough to be told so, or to cancel a statement. */
  private static final int SPARE = 64;

  /** Sets up a new connection. One that is not admitted is beyond the limit, and must end soon. */
  public interface Protocol {
    void serve(Channel client, boolean admitted);
  }

  private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
  private final Semaphore spare = new Semaphore(SPARE);
  private final ConnectionLimit limit;
  private final String name;
  private final PortAccess access;
  private final Users users;
  private final Loops loops;
  private volatile int port;

  public ClientPort(String name, PortAccess access, Users users) {
    this(
        name,
        access,
        users,
        Loops.nio("troupe-" + name, THREADS)
            .acceptingOn(Loops.nio("troupe-accept-" + name, 1).group()));
  }

  public ClientPort(String name, PortAccess access, Users users, Loops loops) {
    this.users = users;
    this.name = name;
    this.access = access;
    this.limit = access.newLimit();
    this.loops = loops;
    if (!access.accounts().all()) {
      Peers.loadNetlink();
    }
  }

  /**
   * Listens with TLS before the protocol. With {@code client-ca} each client needs a certificate.
   */
  public static ClientPort open(
      String name, PortAccess access, Users users, int number, Protocol protocol)
      throws IOException {
    Optional<ClientPortTls> tls = access.openTls(name);
    Protocol secured =
        (client, admitted) -> {
          if (access.tls().flatMap(PemFiles::ca).isPresent()) {
            SslHandler handler = tls.orElseThrow().handler();
            handler.engine().setNeedClientAuth(true);
            client.pipeline().addLast(handler);
            client.attr(STRANGER).set(null); // its certificate is its login
          } else {
            tls.ifPresent(it -> it.accept(client.pipeline()));
          }
          protocol.serve(client, admitted);
        };
    return new ClientPort(name, access, users).bind(number, secured);
  }

  /** Listens for a protocol that begins TLS itself, or closes and throws. */
  public ClientPort bind(int number, Protocol protocol) throws IOException {
    ChannelFuture bound = listen(number, options -> {}, protocol).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      String where = "the %s port %s:%s".formatted(name, access.host(), number);
      IOException failure =
          new BindException("cannot open " + where + ": " + bound.cause().getMessage());
      failure.initCause(bound.cause());
      throw failure;
    }
    port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
    return this;
  }

  /** Begins to listen at one more number. All numbers share the limit of connections. */
  public ChannelFuture listen(int number, Consumer<ServerBootstrap> options, Protocol protocol) {
    ServerBootstrap server = loops.server(client -> accept(client, protocol));
    options.accept(server.handler(new MarkStrangers()));
    // Clients wait in the backlog until the node knows whether they must log in.
    ChannelFuture binding =
        server.option(ChannelOption.AUTO_READ, false).bind(access.host(), number);
    Channel socket = binding.channel();
    channels.add(socket);
    return binding.addListener(
        bound -> {
          if (bound.isSuccess()) {
            var unused = users.whenKnown().thenRun(() -> socket.config().setAutoRead(true));
          }
        });
  }

  private void accept(Channel client, Protocol protocol) {
    channels.add(client); // closes it if the port has closed
    if (client.isOpen()
        && users.areKnown() // else a refused login would tell the client that its secret is wrong
        && access.networks().admit(client.remoteAddress(), client.localAddress(), name)) {
      boolean within = limit.enter();
      if (within || spare.tryAcquire()) {
        Runnable leave = within ? limit::leave : spare::release;
        var unused = client.closeFuture().addListener(closed -> leave.run());
        client.attr(LIMIT).set(limit);
        protocol.serve(client, within);
        return;
      }
    }
    var unused = client.close();
  }

  /** Asks for a client's account on the accepting thread, before the client can have left. */
  private final class MarkStrangers extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext server, Object accepted) {
      Channel client = (Channel) accepted;
      access
          .stranger(client.localAddress(), client.remoteAddress())
          .ifPresent(client.attr(STRANGER)::set);
      server.fireChannelRead(client);
    }
  }

  /**
   * Why the protocol must turn the client away: it is another account of this machine, and there is
   * no login for it. The refusal is logged.
   */
  public static Optional<String> refusal(Channel client, String port, boolean hasLogin) {
    Optional<String> why = Optional.ofNullable(hasLogin ? null : client.attr(STRANGER).get());
    why.ifPresent(it -> AllowedAccounts.log(port, it));
    return why;
  }

  /** Tells a new connection why it ends. */
  public static void refuse(Channel client, String answer) {
    client.config().setAutoRead(false);
    var unused = client.writeAndFlush(Unpooled.copiedBuffer(answer, UTF_8));
    var unusedToo = client.close();
  }

  /** Ends a connection. What a client can cause at will stays out of the log. */
  public static void broken(Channel client, Throwable failure) {
    if (!(failure instanceof IOException) && !(failure.getCause() instanceof SSLException)) {
      LOG.warn("closing {}", client.remoteAddress(), failure);
    }
    var unused = client.close();
  }

  /** The number that {@link #bind} listens at. */
  public int port() {
    return port;
  }

  /** How many admitted clients are connected. */
  public int connections() {
    return limit.open();
  }

  /** All open sockets, with those that listen. */
  public ChannelGroup channels() {
    return channels;
  }

  /** Ends all connections. */
  @Override
  public void close() {
    // A loop that ends closes its sockets itself.
    if (!loops.acceptor().isShuttingDown() && !loops.group().isShuttingDown()) {
      var unused = channels.close().awaitUninterruptibly(CLOSE_MILLIS);
    }
    var unused = loops.end().awaitUninterruptibly(CLOSE_MILLIS);
  }
}
