package dev.troupe.net;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/** Creates Netty's NIO event loops, on daemon threads. */
@InternalApi
public final class NioLoops {
  private NioLoops() {}

  @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 selects, has only this group.
  public static EventLoopGroup create(String name, int threads) {
    return new NioEventLoopGroup(threads, new DefaultThreadFactory(name, true));
  }
}
