package dev.troupe.raft.lane;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/** Creates Netty's event loops, on daemon threads. */
@InternalApi
public final class EventLoops {
  private EventLoops() {}

  @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 selects, has only these groups.
  public static EventLoopGroup create(String name, int threads, boolean epoll) {
    ThreadFactory factory = new DefaultThreadFactory(name, true);
    return epoll
        ? new EpollEventLoopGroup(threads, factory)
        : new NioEventLoopGroup(threads, factory);
  }
}
