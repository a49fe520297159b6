package dev.troupe.net.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** The client's side of a {@link ClientPortTls}. */
public final class ClientTls {
  private final SSLSocketFactory sockets;
  private final boolean checksHost;

  private ClientTls(SSLSocketFactory sockets, boolean checksHost) {
    this.sockets = sockets;
    this.checksHost = checksHost;
  }

  /** Trusts Java's authorities. They issue to anybody, so the certificate must name the host. */
  public static ClientTls ofSystem() {
    return new ClientTls((SSLSocketFactory) SSLSocketFactory.getDefault(), true);
  }

  /** Trusts every certificate of the authorities in a PEM file, as redis-cli does. */
  public static ClientTls trusting(Path ca) throws BadTlsFile {
    TrustManager trust = PeerTrust.path(Certificates.in(ca, BadTlsFile.Part.CA));
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return new ClientTls(context.getSocketFactory(), false);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS", e);
    }
  }

  /** Connects, and completes the handshake; the read limit holds for the handshake too. */
  public Socket connect(String host, int port, Duration connectLimit, Duration readLimit)
      throws IOException {
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(host, port), (int) connectLimit.toMillis());
      plain.setSoTimeout((int) readLimit.toMillis());
      plain.setTcpNoDelay(true);
      SSLSocket socket = (SSLSocket) sockets.createSocket(plain, host, port, true);
      if (checksHost) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
      }
      socket.startHandshake();
      return socket;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }
}
