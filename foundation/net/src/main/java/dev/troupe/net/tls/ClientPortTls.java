package dev.troupe.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for a port of a client protocol, beside connections without it: which of the two a client
 * wants its first byte tells. Clients show no certificate, unless it is made by {@link
 * #askingForCertificates}. Add it to each new connection before what speaks the protocol.
 */
public final class ClientPortTls implements Consumer<ChannelPipeline> {

  private static final Logger LOG = LoggerFactory.getLogger(ClientPortTls.class);
  private static final Duration READ_AGAIN = Duration.ofMinutes(5);

  /** The first byte of every connection with TLS, and of no text. */
  private static final byte HANDSHAKE = 22;

  private final Complaints complaints = new Complaints();
  private final String port;
  private final boolean required;
  private final boolean asks;
  private final RenewedContext context;
  private volatile Runnable onRefusedCertificate = () -> {};

  /**
   * Reads the files.
   *
   * @param port what the log calls it
   * @param required whether other machines must speak TLS; what stays on this one need not
   * @throws BadTlsFile if the files cannot be used
   */
  public ClientPortTls(String port, PemFiles files, boolean required) throws BadTlsFile {
    this(port, files, required, READ_AGAIN, false);
  }

  ClientPortTls(String port, PemFiles files, boolean required, Duration readAgain, boolean asks)
      throws BadTlsFile {
    this.port = port;
    this.required = required;
    this.asks = asks;
    this.context =
        asks
            ? new RenewedContext(
                files,
                readAgain,
                read ->
                    new TrustManager[] {
                      new PeerTrust(
                          read.authorities(), Set.of(), (peer, why) -> onRefusedCertificate.run())
                    },
                false)
            : new RenewedContext(files, readAgain, read -> new TrustManager[0], true);
  }

  /**
   * The same, and it asks each client for a certificate of the files' authorities, if they name
   * any. A client may show none, but not a bad one. The port's own certificate may come from
   * another authority.
   */
  public static ClientPortTls askingForCertificates(String port, PemFiles files, boolean required)
      throws BadTlsFile {
    return new ClientPortTls(port, files, required, READ_AGAIN, files.ca().isPresent());
  }

  @Override
  public void accept(ChannelPipeline connection) {
    if (connection.get(Door.class) == null) { // an application's own comes before the defaults
      connection.addLast(new Door((InetSocketAddress) connection.channel().remoteAddress()));
    }
  }

  /** For a new connection of a port that Netty does not serve. */
  @InternalApi
  public SSLEngine engine() {
    SSLEngine engine = context.get().createSSLEngine();
    engine.setUseClientMode(false);
    engine.setWantClientAuth(asks);
    return engine;
  }

  /** For a port that uses {@link #engine}, and does not see how a handshake ends. */
  @InternalApi
  public void onRefusedCertificate(Runnable listener) {
    onRefusedCertificate = listener;
  }

  /** For a connection that is known to begin TLS now. */
  @InternalApi
  public SslHandler handler() {
    // Signing takes a millisecond or more, for which other connections would wait.
    return new SslHandler(engine(), ForkJoinPool.commonPool());
  }

  /** Whether this client must speak TLS. */
  @InternalApi
  public boolean isRequiredOf(Channel client) {
    InetSocketAddress here = (InetSocketAddress) client.localAddress();
    return required
        && !here.getAddress().equals(((InetSocketAddress) client.remoteAddress()).getAddress());
  }

  private void refuse(Channel client, InetSocketAddress peer, String why) {
    String address = peer.getAddress().getHostAddress();
    if (complaints.may(address + why)) {
      LOG.warn("the {} port closes {}:{}: {}", port, address, peer.getPort(), why);
    }
    close(client);
  }

  private static void close(ChannelOutboundInvoker client) {
    var unused = client.close(); // it ends, one way or the other
  }

  /** Between the socket and the protocol. */
  private final class Door extends ChannelInboundHandlerAdapter {

    private final InetSocketAddress peer;
    private boolean encrypted;

    Door(InetSocketAddress peer) {
      this.peer = peer;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (encrypted) {
        context.fireChannelRead(message);
        return;
      }
      ByteBuf first = (ByteBuf) message;
      if (first.getByte(first.readerIndex()) == HANDSHAKE) {
        encrypted = true;
        context.pipeline().addFirst(handler()).fireChannelRead(message);
      } else if (isRequiredOf(context.channel())) {
        first.release();
        refuse(context.channel(), peer, "it does not speak TLS, which is required");
      } else {
        context.pipeline().remove(this);
        context.fireChannelRead(message);
      }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      if (event instanceof SslHandshakeCompletionEvent end && !end.isSuccess()) {
        refuse(context.channel(), peer, TlsFailure.text(end.cause()));
      }
      context.fireUserEventTriggered(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      if (failure.getCause() instanceof SSLException) {
        close(context); // the end of the handshake has told why
      } else {
        context.fireExceptionCaught(failure);
      }
    }
  }
}
