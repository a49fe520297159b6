package dev.troupe.app.zk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.troupe.app.CommandFailure;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.tls.ClientTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.StringJoiner;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Finds out why a server cannot be spoken with. ZooKeeper's client tries for ever and tells no
 * reason.
 *
 * @param prefix what the options' names begin with, for messages
 * @param tls empty if the command speaks plain text
 */
record TlsProbe(String prefix, Optional<ClientTls> tls) {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(3);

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
    return Optional.of(CommandFailure.failed(reasons.toString()));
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
      return hangsUp && ruok(server).filter(TlsProbe::isPlainText).isPresent()
          ? Optional.of("does not speak TLS")
          : Optional.empty();
    }
  }

  private Optional<String> withoutTls(InetSocketAddress server) {
    Optional<String> answer = ruok(server);
    if (answer.map(TlsProbe::isPlainText).orElse(true)) {
      return answer
          .filter(text -> text.contains(AllowedAccounts.SETTING))
          .map(why -> "turns this account away: " + why.strip());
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
  private static Optional<String> ruok(InetSocketAddress server) {
    int limit = (int) PROBE_LIMIT.toMillis();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(server.getHostString(), server.getPort()), limit);
      socket.setSoTimeout(limit);
      byte[] first = new byte[512];
      // With the line's end it is as long as the header that TLS waits for.
      socket.getOutputStream().write("ruok\n".getBytes(US_ASCII));
      return Optional.of(
          new String(first, 0, Math.max(0, socket.getInputStream().read(first)), US_ASCII));
    } catch (IOException e) {
      boolean reset = e instanceof SocketException && !(e instanceof ConnectException);
      return reset ? Optional.of("") : Optional.empty();
    }
  }

  private static boolean isPlainText(String answer) {
    return !answer.isEmpty() && Character.isLetter(answer.charAt(0));
  }

  private static boolean isDistrust(IOException failure) {
    return failure instanceof SSLException && failure.getCause() instanceof CertificateException;
  }

  private static Throwable innermost(Throwable failure) {
    return failure.getCause() == null ? failure : innermost(failure.getCause());
  }
}
