package dev.troupe.aurora.port;

import dev.troupe.net.ClientPort;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientPortTls;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port that keeps its connections within their number. */
@InternalApi
public final class Listener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);

  /** Connections beyond the limit that stay long enough to be told so, or to cancel a statement. */
  private static final int SPARE = 64;

  private final AtomicInteger admitted = new AtomicInteger();
  private final AtomicInteger spare = new AtomicInteger();
  private final ClientPort socket;

  /**
   * Listens.
   *
   * @param serve gets each new connection, and whether it is within the limit
   */
  public Listener(String name, PortSettings settings, int port, BiConsumer<Channel, Boolean> serve)
      throws IOException {
    socket =
        new ClientPort(
            name,
            new InetSocketAddress(settings.host(), port),
            channel -> {
              if (count(channel, admitted, settings.maxConnections())) {
                serve.accept(channel, true);
              } else if (count(channel, spare, SPARE)) {
                serve.accept(channel, false);
              } else {
                var unused = channel.close();
              }
            });
  }

  private static boolean count(Channel channel, AtomicInteger count, int most) {
    if (count.getAndUpdate(now -> Math.min(now + 1, most)) == most) {
      return false;
    }
    var unused = channel.closeFuture().addListener(closed -> count.decrementAndGet());
    return true;
  }

  /** Reads the certificate and its key, if the settings name them. */
  public static Optional<ClientPortTls> tls(String name, PortSettings settings) throws IOException {
    if (settings.tls().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new ClientPortTls(name, settings.tls().get(), true));
    } catch (BadTlsFile e) {
      throw new IOException(PortSettings.SECTION + ": " + e.getMessage(), e);
    }
  }

  /** Ends a connection. What a client can cause at will stays out of the log. */
  public static void broken(Channel channel, Throwable failure) {
    if (!(failure instanceof IOException) && !(failure.getCause() instanceof SSLException)) {
      LOG.warn("closing {}", channel.remoteAddress(), failure);
    }
    var unused = channel.close();
  }

  public int port() {
    return socket.port();
  }

  public int connections() {
    return admitted.get();
  }

  @Override
  public void close() {
    socket.close();
  }
}
