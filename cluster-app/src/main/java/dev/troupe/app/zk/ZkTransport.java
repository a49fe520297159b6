package dev.troupe.app.zk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.ClientTls;
import dev.troupe.zookeeper.client.ClientSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.common.X509Util;

/**
 * Whether a command speaks TLS with ZooKeeper's port. ZooKeeper's client tries for ever and tells
 * no reason, so this also finds out why a server cannot be spoken with.
 */
public final class ZkTransport {
  public static final ZkTransport PLAIN = of("--", false, null, null);

  private static final Duration PROBE_LIMIT = Duration.ofSeconds(3);

  private final String prefix;
  private final Optional<ClientTls> tls;
  private final Map<String, String> properties;

  private ZkTransport(String prefix, Optional<ClientTls> tls, Map<String, String> properties) {
    this.prefix = prefix;
    this.tls = tls;
    this.properties = properties;
  }

  /**
   * Reads the files, and ends the command if one cannot be used.
   *
   * @param prefix what the options' names begin with, for messages
   * @param cacert null for Java's authorities
   * @param cert null if the client shows none
   */
  public static ZkTransport of(String prefix, boolean tls, Path cacert, Path cert) {
    if (!tls && cacert == null && cert == null) {
      return new ZkTransport(prefix, Optional.empty(), Map.of());
    }
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("zookeeper.client.secure", "true");
    properties.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
    properties.put("zookeeper.ssl.hostnameVerification", Boolean.toString(cacert == null));
    if (cert != null) {
      checkCertificate(prefix + "cert", cert);
      properties.put("zookeeper.ssl.keyStore.location", cert.toString());
      properties.put("zookeeper.ssl.keyStore.type", "PEM");
    }
    if (cacert == null) {
      return new ZkTransport(prefix, Optional.of(ClientTls.ofSystem()), properties);
    }
    ClientTls trust = trusting(prefix + "cacert", cacert);
    // Nodes' certificates need not name their hosts. Netty checks the name by itself, and has only
    // this switch, which it reads once. Where the property above asks for it, ZooKeeper checks.
    System.setProperty("io.netty.handler.ssl.defaultEndpointVerificationAlgorithm", "NONE");
    properties.put("zookeeper.ssl.trustStore.location", cacert.toString());
    properties.put("zookeeper.ssl.trustStore.type", "PEM");
    return new ZkTransport(prefix, Optional.of(trust), properties);
  }

  private static ClientTls trusting(String option, Path file) {
    try {
      return ClientTls.trusting(file);
    } catch (BadTlsFile e) {
      throw CommandFailure.usage(option + ": " + e.getMessage());
    }
  }

  private static void checkCertificate(String option, Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw CommandFailure.usage(option + ": " + file + " is no file that can be read");
    }
    try {
      X509Util.createKeyManager(file.toString(), "", "PEM");
    } catch (X509Exception.KeyManagerException e) {
      throw CommandFailure.usage(
          "%s: %s must have a certificate and its key (PEM, PKCS#8, RSA or EC, not encrypted)"
              .formatted(option, file));
    }
  }

  ClientSettings applyTo(ClientSettings settings) {
    ClientSettings all = settings;
    for (Map.Entry<String, String> property : properties.entrySet()) {
      all = all.withProperty(property.getKey(), property.getValue());
    }
    return all;
  }

  /** For the end of a message that no session came about. A server does not tell this reason. */
  public String doubt() {
    return tls.isEmpty()
        ? ""
        : "; over TLS a server may demand a certificate that it trusts (%scert)".formatted(prefix);
  }

  /** Tries each server, and blocks. Empty unless waiting would help with none of them. */
  Optional<CommandFailure> obstacle(String servers) {
    StringJoiner reasons = new StringJoiner("; ");
    for (InetSocketAddress server : new ConnectStringParser(servers).getServerAddresses()) {
      Optional<String> reason = tls.isPresent() ? withTls(server) : withoutTls(server);
      if (reason.isEmpty()) {
        return Optional.empty();
      }
      reasons.add(server.getHostString() + ":" + server.getPort() + " " + reason.get());
    }
    return Optional.of(new CommandFailure(ExitCode.FAILED, reasons.toString()));
  }

  private Optional<String> withTls(InetSocketAddress server) {
    try {
      shakeHands(tls.orElseThrow(), server);
      return Optional.empty();
    } catch (IOException e) {
      if (isDistrust(e)) {
        return Optional.of(
            "has a certificate that is not trusted (%s); give its authority by %scacert"
                .formatted(innermost(e).getMessage(), prefix));
      }
      // An alert comes from a server with TLS, which may only miss the client's certificate.
      boolean hangsUp =
          (e instanceof SSLException || e instanceof SocketException)
              && !String.valueOf(e.getMessage()).contains("alert");
      return hangsUp && answersPlainText(server).orElse(false)
          ? Optional.of("does not speak TLS")
          : Optional.empty();
    }
  }

  private Optional<String> withoutTls(InetSocketAddress server) {
    if (answersPlainText(server).orElse(true)) {
      return Optional.empty();
    }
    try {
      shakeHands(ClientTls.ofSystem(), server);
    } catch (IOException e) {
      if (!isDistrust(e)) {
        return Optional.empty();
      }
    }
    return Optional.of("speaks only TLS; give %scacert or %stls".formatted(prefix, prefix));
  }

  private static void shakeHands(ClientTls tls, InetSocketAddress server) throws IOException {
    tls.connect(server.getHostString(), server.getPort(), PROBE_LIMIT, PROBE_LIMIT).close();
  }

  /**
   * Even a server without a leader, or with the word switched off, answers it with letters. Empty
   * if the server is absent or silent.
   */
  private static Optional<Boolean> answersPlainText(InetSocketAddress server) {
    int limit = (int) PROBE_LIMIT.toMillis();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHostString(), server.getPort()), limit);
      socket.setSoTimeout(limit);
      // With the line's end it is as long as the header that TLS waits for.
      socket.getOutputStream().write("ruok\n".getBytes(US_ASCII));
      return Optional.of(Character.isLetter(socket.getInputStream().read()));
    } catch (IOException e) {
      boolean reset = e instanceof SocketException && !(e instanceof ConnectException);
      return reset ? Optional.of(false) : Optional.empty();
    }
  }

  private static boolean isDistrust(IOException failure) {
    return failure instanceof SSLException && failure.getCause() instanceof CertificateException;
  }

  private static Throwable innermost(Throwable failure) {
    return failure.getCause() == null ? failure : innermost(failure.getCause());
  }
}
