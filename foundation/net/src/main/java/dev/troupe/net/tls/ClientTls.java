package dev.troupe.net.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.apache.pekko.annotation.InternalApi;

/** The client's side of a {@link ClientPortTls}. */
@InternalApi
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
    return trusting(Optional.of(ca), Optional.empty());
  }

  /** Also trusts the first certificate of a server's file, but not its issuers. */
  public static ClientTls trusting(Optional<Path> ca, Optional<Path> server) throws BadTlsFile {
    List<X509Certificate> trusted = new ArrayList<>();
    if (ca.isPresent()) {
      trusted.addAll(Certificates.in(ca.get(), BadTlsFile.Part.CA));
    }
    if (server.isPresent()) {
      trusted.add(Certificates.in(server.get(), BadTlsFile.Part.CERTIFICATE).get(0));
    }
    return new ClientTls(context(trusted).getSocketFactory(), false);
  }

  /** For a port that demands a certificate of the files' authorities, and shows one. */
  public static SSLContext mutual(PemFiles files) throws BadTlsFile {
    Credentials own = Credentials.checked(files);
    return RenewedContext.context(own, new TrustManager[] {PeerTrust.path(own.authorities())});
  }

  /** For a port with a certificate of these authorities, to which the client shows none. */
  public static SSLContext anonymous(Path ca) throws BadTlsFile {
    return context(Certificates.in(ca, BadTlsFile.Part.CA));
  }

  private static SSLContext context(List<X509Certificate> trusted) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {PeerTrust.path(trusted)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS", e);
    }
  }

  /** Trusts whom the context does, if the certificate names the host. */
  public static ClientTls of(SSLContext context) {
    return new ClientTls(context.getSocketFactory(), true);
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
