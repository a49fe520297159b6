package dev.troupe.zookeeper.port;

import com.typesafe.config.Config;
import dev.troupe.net.port.ClientLogin;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.port.Loops;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.users.Users;
import dev.troupe.raft.lane.EventLoops;
import dev.troupe.raft.lane.NodeLoop;
import dev.troupe.zookeeper.ZooKeeperMember;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.server.EventBacklog;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port at which a member speaks ZooKeeper's client protocol. */
public final class ZooKeeperPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);

  private final ClientPort sockets;
  private final EventLoopGroup loop;
  private final Future<?> stallChecks;

  /**
   * Listens without TLS, and answers no four-letter word but "ruok".
   *
   * @param port 0 for any free one
   */
  public static ZooKeeperPort bind(ZooKeeperMember member, String host, int port)
      throws IOException {
    FourLetterWords ruok =
        (word, trusted) -> CompletableFuture.completedFuture(word.equals("ruok") ? "imok" : "");
    return bind(member, host, port, ruok, connection -> {});
  }

  /**
   * Listens.
   *
   * @param between adds something between a new socket and the protocol, such as TLS
   * @throws IllegalArgumentException for a host beyond loopback, unless the settings require
   *     authentication or name the allowed networks
   */
  @InternalApi
  public static ZooKeeperPort bind(
      ZooKeeperMember member,
      String host,
      int port,
      FourLetterWords words,
      Consumer<ChannelPipeline> between)
      throws IOException {
    ZooKeeperSettings settings = member.settings();
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new IOException("ZooKeeper's port cannot be opened: the host " + host + " is unknown");
    }
    Config config = member.system().settings().config();
    PortAccess access =
        PortAccess.of(config, "troupe.zookeeper")
            .with(host, settings.allowedNetworks().networks(), settings.maxConnections());
    if (!address.getAddress().isLoopbackAddress()
        && !settings.restrictsClients()
        && !access.loginRequired()) {
      throw new IllegalArgumentException(
          "ZooKeeper's port at "
              + host
              + " needs troupe.zookeeper.auth.required = on or troupe.zookeeper.allowed-networks");
    }
    Users users = Users.get(member.system());
    long space = settings.maxBufferBytes();
    PortState shared =
        new PortState(
            member.server(),
            settings,
            users.gate(),
            new WordGate(
                words,
                access.accounts(),
                config.getStringList("troupe.zookeeper.public-words"),
                settings.authRequired()),
            new Budget(space),
            new Budget(space),
            new EventBacklog.Room(settings.maxWatchBytes()));
    var secured = access.openTls("ZooKeeper").map(between::andThen).orElse(between);
    ClientPort sockets = new ClientPort("ZooKeeper", access, users, loops(member.loop()));
    sockets.bind(
        port,
        (client, admitted) -> {
          if (admitted) {
            secured.accept(client.pipeline());
            var login = new ClientLogin(users, ZooKeeperMember.GROUP, Optional.empty(), client);
            client.pipeline().addLast(new ClientSocket(shared, login));
          } else {
            var unused = client.close();
          }
        });
    LOG.info("ZooKeeper protocol at {}:{}", address.getHostString(), sockets.port());
    return new ZooKeeperPort(sockets, member.loop(), settings.stallTimeout().toMillis() / 4);
  }

  private ZooKeeperPort(ClientPort sockets, NodeLoop server, long check) {
    this.sockets = sockets;
    this.loop = server.loop();
    this.stallChecks =
        loop.scheduleWithFixedDelay(this::checkStalls, check, check, TimeUnit.MILLISECONDS);
  }

  /** With few processors, threads that wake each other cost more than they gain. */
  private static Loops loops(NodeLoop server) {
    int threads = Math.min(4, ClientPort.THREADS);
    if (threads == 1) {
      return server.loops();
    }
    // These start with their first connections.
    var own = EventLoops.create("troupe-zookeeper-port", threads, Epoll.isAvailable()).group();
    return new Loops(server.loop(), own, server.serverChannel(), true);
  }

  private void checkStalls() {
    long now = System.nanoTime();
    for (Channel channel : sockets.channels()) {
      ClientSocket socket = channel.pipeline().get(ClientSocket.class);
      if (socket != null) {
        channel.eventLoop().execute(() -> socket.checkStall(now));
      }
    }
  }

  /** The port that it listens at. */
  public int port() {
    return sockets.port();
  }

  /** Ends all connections. Their sessions stay, and their clients go to other members. */
  @Override
  public void close() {
    if (!loop.isShuttingDown()) {
      stallChecks.cancel(false);
    }
    sockets.close();
  }
}
