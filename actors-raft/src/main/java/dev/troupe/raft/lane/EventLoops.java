package dev.troupe.raft.lane;

import dev.troupe.net.port.Loops;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/** Creates Netty's event loops, on daemon threads. */
@InternalApi
public final class EventLoops {
  private EventLoops() {}

  /** For a port that has threads of its own. */
  public static Loops ofPort(String name, int threads, boolean epoll) {
    EventLoopGroup group = create(name, threads, epoll);
    return epoll
        ? new Loops(group, group, EpollServerSocketChannel.class, true)
        : Loops.nio(group, true);
  }

  @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 selects, has only these groups.
  public static EventLoopGroup create(String name, int threads, boolean epoll) {
    ThreadFactory factory = new DefaultThreadFactory(name, true);
    // With ?: javac would name their common superclass, which Netty 4.1 lacks.
    if (epoll) {
      return new EpollEventLoopGroup(threads, factory);
    }
    return new NioEventLoopGroup(threads, factory);
  }
}
