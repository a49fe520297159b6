package dev.troupe.net;

import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.MutualTls;
import dev.troupe.net.tls.NativeTls;
import dev.troupe.net.tls.PemFiles;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.apache.pekko.actor.ActorSystem;

/**
 * Mutual TLS as Pekko's remoting has it, from the same files, and by BoringSSL where that runs.
 * BoringSSL verifies no signature of Ed25519 or P-521, so a peer whose handshake has failed gets
 * Java's engine from its link's next attempt on.
 */
final class LaneTls implements ConnectionTls {

  private static final int MAX_PEERS = 10_000;

  private final Set<String> needJava = ConcurrentHashMap.newKeySet();
  private final MutualTls engines;
  private final NativeTls caller;
  private final NativeTls callee;
  private final Duration limit;

  /**
   * Reads the files.
   *
   * @param limit for the first words of a connection
   * @throws IllegalArgumentException if they are no certificates and key that fit together
   */
  LaneTls(ActorSystem system, LaneSettings.Tls files, Duration limit) {
    PemFiles pem = new PemFiles(files.certificate(), files.key(), Optional.of(files.ca()));
    try {
      this.engines = new MutualTls(system.settings().config(), pem);
    } catch (BadTlsFile e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    this.caller = new NativeTls(engines, true);
    this.callee = new NativeTls(engines, false);
    this.limit = limit;
  }

  @Override
  public SslHandler calling(LanePeer peer, ByteBufAllocator buffers) {
    // No host name: a peer is known by its certificate, wherever it is reached.
    return handler(
        peer.host() + ":" + peer.port(),
        caller,
        buffers,
        () -> engines.createClientSSLEngine("", 0));
  }

  @Override
  public SslHandler answering(InetAddress peer, ByteBufAllocator buffers) {
    return handler(
        peer.getHostAddress(), callee, buffers, () -> engines.createServerSSLEngine("", 0));
  }

  private SslHandler handler(
      String peer, NativeTls preferred, ByteBufAllocator buffers, Supplier<SSLEngine> ofJava) {
    Optional<SSLEngine> fast =
        needJava.contains(peer) ? Optional.empty() : preferred.engine(buffers);
    SslHandler handler = new SslHandler(fast.orElseGet(ofJava));
    handler.setHandshakeTimeoutMillis(limit.toMillis());
    if (fast.isPresent()) {
      var unused = handler.handshakeFuture().addListener(end -> learn(peer, end.cause()));
    }
    return handler;
  }

  private void learn(String peer, Throwable failure) {
    if (failure instanceof SSLHandshakeException
        && !(failure instanceof SslHandshakeTimeoutException)) {
      if (needJava.size() >= MAX_PEERS) {
        needJava.clear();
      }
      needJava.add(peer);
    }
  }
}
