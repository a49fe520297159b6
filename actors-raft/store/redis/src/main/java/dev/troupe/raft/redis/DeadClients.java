package dev.troupe.raft.redis;

import dev.troupe.net.port.Loops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.util.Map;
import jdk.net.ExtendedSocketOptions;

/**
 * A client that is gone without a word is found by TCP's probes, as in Redis, whose {@code
 * tcp-keepalive} has the same times: the protocol lets a server ask nothing. Left to itself an
 * operating system waits for two hours.
 */
final class DeadClients {

  private static final int IDLE_SECONDS = 300; // before the first probe
  private static final int PROBES = 3;
  private static final int SECONDS_BETWEEN = IDLE_SECONDS / PROBES;

  private DeadClients() {}

  /** For all connections that a server takes. */
  static void probe(ServerBootstrap server, Loops loops) {

    options(loops).forEach((option, value) -> server.childOption(option, value));
  }

  private static Map<ChannelOption<Integer>, Integer> options(Loops loops) {
    if (loops.channel() == EpollServerSocketChannel.class) {
      return Map.of(
          EpollChannelOption.TCP_KEEPIDLE, IDLE_SECONDS,
          EpollChannelOption.TCP_KEEPINTVL, SECONDS_BETWEEN,
          EpollChannelOption.TCP_KEEPCNT, PROBES);
    }
    return Map.of(
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS,
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), SECONDS_BETWEEN,
        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
  }
}
