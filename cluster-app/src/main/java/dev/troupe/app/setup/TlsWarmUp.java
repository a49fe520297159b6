package dev.troupe.app.setup;

import dev.troupe.app.process.Waits;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.tls.ClientTls;
import dev.troupe.net.tls.MutualTls;
import dev.troupe.net.tls.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Loads the classes that the admin port and data connections need for TLS, for the archive. */
public final class TlsWarmUp {
  private static final String HOST = "127.0.0.1";

  private TlsWarmUp() {}

  /** Makes a certificate in the folder, and one connection of each kind with it. */
  public static void run(ActorSystem<?> system, Path folder, Duration limit)
      throws IOException, InterruptedException {
    LaneSettings.Tls files = issue(folder);
    useAdminPort(
        system, new PemFiles(files.certificate(), files.key(), Optional.of(files.ca())), limit);
    try (DataLane server = DataLane.open(system, LaneSettings.server("a", HOST, 0).withTls(files));
        DataLane client = DataLane.open(system, LaneSettings.client("b").withTls(files))) {
      client.send(server.address("nobody"), new DataId("b", 1));
      if (!Waits.until(limit, Duration.ofMillis(10), () -> server.counters().messagesIn() > 0)) {
        throw new IOException("no data connection with TLS within " + limit);
      }
    }
  }

  private static LaneSettings.Tls issue(Path folder) throws IOException {
    try {
      Authority authority = Authority.create();
      KeyPair keys = Authority.newKeys();
      String certificate = authority.issue("warm-up", keys, Optional.of(HOST), Duration.ofDays(1));
      return new LaneSettings.Tls(
          Files.writeString(folder.resolve("cert.pem"), certificate),
          Files.writeString(folder.resolve("key.pem"), Authority.keyText(keys)),
          Files.writeString(folder.resolve("ca.pem"), authority.certificate()));
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java cannot make a certificate", e);
    }
  }

  private static void useAdminPort(ActorSystem<?> system, PemFiles files, Duration limit)
      throws IOException {
    MutualTls tls = new MutualTls(system.settings().config(), files);
    ServerBinding port =
        Http.get(system)
            .newServerAt(HOST, 0)
            .enableHttps(ConnectionContext.httpsServer(() -> tls.createServerSSLEngine(null, -1)))
            .bindSync(request -> HttpResponse.create().withEntity("{}"))
            .toCompletableFuture()
            .join();
    URI uri = URI.create("https://" + HOST + ":" + port.localAddress().getPort());
    var https = (HttpsURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    https.setSSLSocketFactory(ClientTls.mutual(files).getSocketFactory());
    https.setReadTimeout((int) limit.toMillis());
    try (InputStream body = https.getInputStream()) {
      body.readAllBytes();
    } finally {
      var unused = port.unbind();
    }
  }
}
