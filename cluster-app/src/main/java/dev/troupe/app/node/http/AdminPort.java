package dev.troupe.app.node.http;

import com.typesafe.config.Config;
import dev.troupe.app.node.Member;
import dev.troupe.app.node.NodeSettings;
import dev.troupe.app.node.SettingsReader;
import dev.troupe.app.ops.Ports;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.MutualTls;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.Host;

/** Serves the routes of the HTTP port to other machines, over mutual TLS as between the nodes. */
@InternalApi
public final class AdminPort {
  static final String SETTING = "admin-port";

  private AdminPort() {}

  /**
   * Empty if the port is closed.
   *
   * @throws BadSetting naming the key
   */
  public static Optional<Integer> number(Config config, NodeSettings node) {
    SettingsReader in = new SettingsReader(config);
    if (in.optionalText(SETTING).orElse("off").equals("off")) {
      return Optional.empty();
    }
    int port = in.port(SETTING);
    in.require(node.tls().isPresent(), SETTING, "demands tls.certificate, tls.key and tls.ca");
    return Optional.of(in.unused(SETTING, port, node));
  }

  static CompletionStage<ServerBinding> bind(
      ActorSystem<?> system,
      NodeSettings node,
      int port,
      Function<HttpRequest, CompletionStage<HttpResponse>> routes)
      throws BadTlsFile {
    MutualTls tls = new MutualTls(system.settings().config(), node.tls().orElseThrow().forAll());
    return Http.get(system)
        .newServerAt(node.bindHost(), port)
        .enableHttps(ConnectionContext.httpsServer(() -> tls.createServerSSLEngine(null, -1)))
        .bind((HttpRequest request) -> routes.apply(asLocal(request, node.self())));
  }

  /**
   * The routes answer only under loopback's names. Any name but the node's own stays, and is
   * refused: a browser may be behind {@code troupe page}.
   */
  private static HttpRequest asLocal(HttpRequest request, Member self) {
    String called = Ports.inAddress(request.getUri().getHost().address());
    return called.equalsIgnoreCase(self.hostInAddress())
        ? request
            .withUri(request.getUri().host(NodeHttp.HOST))
            .removeHeader("Host")
            .addHeader(Host.create(NodeHttp.HOST))
        : request;
  }
}
