package dev.troupe.net;

import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.MutualTls;
import dev.troupe.net.tls.PemFiles;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.actor.ActorSystem;

/** Mutual TLS as Pekko's remoting has it, from the same files. */
final class LaneTls {

  private final MutualTls engines;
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
    this.limit = limit;
  }

  /** For one connection, of the side that calls or of the other one. */
  SslHandler handler(boolean caller) {
    // No host name: a peer is known by its certificate, wherever it is reached.
    SSLEngine engine =
        caller ? engines.createClientSSLEngine("", 0) : engines.createServerSSLEngine("", 0);
    SslHandler handler = new SslHandler(engine);
    handler.setHandshakeTimeoutMillis(limit.toMillis());
    return handler;
  }
}
