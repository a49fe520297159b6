package dev.troupe.raft.lane;

import dev.troupe.net.port.Loops;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/** Creates Netty's event loops, on daemon threads. */
@InternalApi
public final class EventLoops {
  private EventLoops() {}

  @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 selects, has only this group.
  public static Loops create(String name, int threads, boolean epoll) {
    if (!epoll) {
      return Loops.nio(name, threads);
    }
    EventLoopGroup group = new EpollEventLoopGroup(threads, new DefaultThreadFactory(name, true));
    return new Loops(group, group, EpollServerSocketChannel.class, true);
  }
}
