package dev.troupe.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.util.Optional;

/** Secures the connections of a lane. */
interface ConnectionTls {

  /** For a connection that this side makes. */
  SslHandler calling(LanePeer peer, ByteBufAllocator buffers);

  /** For a connection that has come in. */
  SslHandler answering(InetAddress peer, ByteBufAllocator buffers);

  /**
   * Why the other side is refused although its handshake has passed.
   *
   * @param called empty if the other side has called
   */
  default Optional<Throwable> objection(Channel channel, Optional<LanePeer> called) {
    return Optional.empty();
  }
}
