package dev.troupe.app.node.http;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.place.Ports;
import dev.troupe.net.IpNetworks;
import dev.troupe.net.audit.Audit;
import dev.troupe.net.port.PortAccess;
import dev.troupe.net.tls.BadTlsFile;
import dev.troupe.net.tls.MutualTls;
import java.net.InetAddress;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.Host;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/**
 * Serves the routes of the HTTP port to other machines, over mutual TLS as between the nodes. With
 * {@code troupe.clients.login-required} a user's login does for the certificate, at every route.
 */
public final class AdminPort {
  static final String NAME = "admin";

  /** A user's command has up to eight connections, and a browser six. */
  private static final String HTTP =
      "pekko.http.server { max-connections = 512, parsing.ssl-session-attribute = on }";

  private AdminPort() {}

  static CompletionStage<ServerBinding> bind(
      ActorSystem<?> system,
      NodeSettings node,
      int port,
      Function<HttpRequest, CompletionStage<HttpResponse>> routes)
      throws BadTlsFile {
    MutualTls tls =
        new MutualTls(
            system.settings().config(),
            node.tls().orElseThrow().forAll(),
            (peer, why) -> Audit.get(system).certificateRefused(NAME, null));
    PortAccess clients = PortAccess.of(system.settings().config(), PortAccess.DEFAULTS);
    HttpLogins logins = new HttpLogins(system);
    NodeService.Route all = routes::apply;
    NodeService.Route forUsers = all.permitting((user, request) -> user.isValid());
    Config http = ConfigFactory.parseString(HTTP).withFallback(system.settings().config());
    ServerSettings settings = ServerSettings.create(http);
    return Http.get(system)
        .newServerAt(node.bindHost(), port)
        .withSettings(settings)
        .enableHttps(ConnectionContext.httpsServer(() -> engine(tls, clients.loginRequired())))
        .bindFlow(
            HttpLogins.withShares(
                settings,
                () ->
                    (HttpRequest given) -> {
                      HttpRequest request = asLocal(given, node.self());
                      if (hasCertificate(request)) {
                        return all.answer(request);
                      }
                      return isAdmitted(request, clients.networks())
                          ? logins.answer(request, forUsers)
                          : LongCalls.refuse(
                              system,
                              request,
                              403,
                              "this machine is not in troupe.clients.allowed-networks");
                    }));
  }

  /** A wrong certificate still ends the handshake. */
  private static SSLEngine engine(MutualTls tls, boolean takesLogins) {
    SSLEngine engine = tls.createServerSSLEngine(null, -1);
    if (takesLogins) {
      engine.setWantClientAuth(true);
    }
    return engine;
  }

  private static boolean hasCertificate(HttpRequest request) {
    try {
      return request
              .getAttribute(AttributeKeys.sslSession)
              .orElseThrow()
              .getSession()
              .getPeerCertificates()
              .length
          > 0;
    } catch (SSLPeerUnverifiedException none) {
      return false;
    }
  }

  private static boolean isAdmitted(HttpRequest request, IpNetworks networks) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .filter(client -> networks.admit(client, InetAddress.getLoopbackAddress()))
        .isPresent();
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
