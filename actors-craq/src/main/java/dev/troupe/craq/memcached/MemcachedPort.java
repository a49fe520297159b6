package dev.troupe.craq.memcached;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.craq.CraqCounters;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.MetaCraq;
import dev.troupe.net.ClientPort;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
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
    MemcachedPort bound = new MemcachedPort(node.metaClient(), node::counters, settings, port);
    ClusterNode.get(system).atStop(bound);
    return bound;
  }

  MemcachedPort(
      MetaCraq craq, Supplier<CraqCounters> counters, MemcachedSettings settings, int port)
      throws IOException {
    Optional<ClientPortTls> tls = tls(settings);
    stats = new Stats(settings, ClientPort.THREADS, counters);
    buffers = new Buffers(settings, stats);
    // Its own threads, because a read may wait for the disk.
    socket =
        new ClientPort(
            "memcached",
            new InetSocketAddress(settings.host(), port),
            channel -> {
              channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
              tls.ifPresent(it -> channel.pipeline().addLast(demandingCertificate(it)));
              channel.pipeline().addLast(new Connection(craq, settings, stats, buffers));
            });
  }

  private static Optional<ClientPortTls> tls(MemcachedSettings settings) throws IOException {
    if (settings.tls().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          ClientPortTls.askingForCertificates("memcached", settings.tls().get(), true));
    } catch (BadTlsFile e) {
      throw new IOException("troupe.craq.memcached: " + e.getMessage(), e);
    }
  }

  private static SslHandler demandingCertificate(ClientPortTls tls) {
    SSLEngine engine = tls.engine();
    engine.setNeedClientAuth(true);
    // Signing takes a millisecond or more, for which other connections would wait.
    return new SslHandler(engine, ForkJoinPool.commonPool());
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
    return buffers.bytes();
  }

  /** Ends all connections. */
  @Override
  public void close() {
    socket.close();
  }
}
