package dev.troupe.net.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.UnixChannel;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.pekko.annotation.InternalApi;

/** Finds the client of a Netty channel. With epoll that takes one lookup instead of two. */
@InternalApi
public final class ChannelPeers {
  /** The first four bytes of struct tcp_info, which begins with the state. */
  private static final ChannelOption<Integer> TCP_INFO =
      new IntegerUnixChannelOption("TROUPE_TCP_INFO", 6, 11);

  private static final int TCP_CLOSE = 7;

  private ChannelPeers() {}

  /** See {@link Peers#client}. */
  public static Peer client(Channel accepted) {
    return accepted instanceof UnixChannel
        ? Peers.client(
            accepted.localAddress(), accepted.remoteAddress(), () -> state(accepted) != TCP_CLOSE)
        : Peers.client(accepted.localAddress(), accepted.remoteAddress());
  }

  private static int state(Channel accepted) {
    int info = accepted.config().getOption(TCP_INFO);
    return ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(info).get(0);
  }
}
