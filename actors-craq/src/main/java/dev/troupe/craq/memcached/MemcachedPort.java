package dev.troupe.craq.memcached;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.MetaCraq;
import dev.troupe.net.port.ClientPort;
import dev.troupe.net.restore.RestoreGate;
import dev.troupe.net.users.Users;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/** A port that speaks memcached's text and binary protocols; a client's first byte chooses. */
public final class MemcachedPort implements AutoCloseable {
  private final Stats stats;
  private final Buffers buffers;
  private final ClientPort socket;

  /**
   * Starts the system's {@link CraqNode} if need be, and listens as {@code troupe.craq.memcached}
   * says. The port closes with the system, or earlier by {@link #close}.
   *
   * @param port 0 for any free one
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static MemcachedPort bind(ClassicActorSystemProvider system, int port) throws IOException {
    MemcachedSettings settings = MemcachedSettings.of(system.classicSystem().settings().config());
    CraqNode node = CraqNode.get(system);
    MemcachedPort bound =
        new MemcachedPort(
            node.metaClient(),
            Users.get(ClusterNode.get(system).system()),
            node::counters,
            settings,
            port);
    ClusterNode.get(system).atStop(bound);
    return bound;
  }

  MemcachedPort(
      MetaCraq craq,
      Users users,
      Supplier<CraqCounters> counters,
      MemcachedSettings settings,
      int port)
      throws IOException {

    stats = new Stats(settings, ClientPort.THREADS, counters);
    buffers = new Buffers(settings);
    // Its own threads, because a read may wait for the disk.
    socket =
        ClientPort.open(
            "memcached",
            settings.access(),
            users,
            port,
            (channel, admitted) -> {
              var refusal = ClientPort.refusal(channel, "memcached", users.areRequired());
              if (refusal.isPresent()) {
                ClientPort.refuse(channel, "SERVER_ERROR " + refusal.get() + "\r\n");
              } else if (users.gate().isClosed(CraqNode.ROLE)) {
                ClientPort.refuse(channel, "SERVER_ERROR " + RestoreGate.WHY + "\r\n");
              } else if (admitted) {
                channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
                channel.pipeline().addLast(new Connection(craq, users, settings, stats, buffers));
              } else {
                stats.add(Stats.Count.REJECTED_CONNECTIONS, 1);
                ClientPort.refuse(channel, "ERROR Too many open connections\r\n");
              }
            });
  }

  /** The port that it listens at. */
  public int port() {
    return socket.port();
  }

  /** How many clients are connected. */
  public long connections() {
    return stats.get(Stats.Count.CURR_CONNECTIONS);
  }

  /** The memory that their requests and answers take. */
  public long bufferedBytes() {
    return buffers.all().bytes();
  }

  /** Ends all connections. */
  @Override
  public void close() {
    socket.close();
  }
}
