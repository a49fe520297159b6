package dev.troupe.gfs.webhdfs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.gfs.webhdfs.RemoteException.Kind;
import dev.troupe.gfs.webhdfs.WebHdfsServer.Node;
import dev.troupe.net.Hashes;
import dev.troupe.net.port.Authorization;
import dev.troupe.net.port.BrowserGuard;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Users;
import dev.troupe.net.users.Verifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Who may use the port: no web page, and on a port that authenticates no stranger. */
final class Admission {

  private static final Pattern WEBHDFS_URL =
      Pattern.compile(
          "https?://(?<authority>(?<host>[^/@]+?)(:(?<port>\\d+))?)" + Request.PREFIX + "/");

  private final WebHdfsSettings settings;
  private final Users users;
  private final Supplier<Map<String, Node>> nodes;

  /** What a delegation token carries in place of the token itself. */
  private final Optional<byte[]> password;

  Admission(WebHdfsSettings settings, Users users, Supplier<Map<String, Node>> nodes) {
    this.nodes = nodes;
    this.settings = settings;
    this.users = users;
    this.password = settings.token().map(Admission::digest);
  }

  private static byte[] digest(String token) {
    return Hashes.named("SHA-256").digest(token.getBytes(UTF_8));
  }

  /** Older browsers give a page's GET away only by its Referer. */
  void refuseWebPages(HttpRequest http) {
    if (http.getHeader("Referer").filter(from -> !isFirstStep(from.value(), http)).isPresent()) {
      throw Kind.DENIED.because("this port takes no requests of web pages");
    }
  }

  /**
   * npm's client names the URL that has redirected its read. No page has such a URL, because the
   * cluster's ports serve none. Beyond loopback a node may have names that we do not know, but
   * there TLS is in use, with which browsers send Sec-Fetch-Site.
   */
  private boolean isFirstStep(String referer, HttpRequest http) {
    Matcher url = WEBHDFS_URL.matcher(referer);
    if (!http.method().equals(HttpMethods.GET) || !url.lookingAt()) {
      return false;
    }
    String own = http.getHeader("Host").map(HttpHeader::value).orElse("");
    return own.equalsIgnoreCase(url.group("authority"))
        || ((!settings.host().isLoopbackAddress() || BrowserGuard.isLoopback(url.group("host")))
            && nodes.get().values().stream()
                .flatMap(node -> node.url().stream())
                .anyMatch(other -> Integer.toString(other.getPort()).equals(url.group("port"))));
  }

  /** Empty for a stranger. A delegation token names its user. */
  Optional<Caller> admit(HttpRequest http, Request request) {
    Optional<DelegationToken> delegation =
        request.text("delegation").flatMap(DelegationToken::decode);
    Optional<Login> user =
        bearer(http).flatMap(users::byToken).or(() -> delegation.flatMap(this::userOf));
    if (user.isPresent()) {
      return Optional.of(Caller.of(request, user.get()));
    }
    Optional<String> delegate =
        delegation.filter(it -> isPassword(it.password())).map(DelegationToken::user);
    boolean proved = delegate.isPresent() || hasOwnToken(http) || hasCertificate(http);
    Request named =
        delegate
            .filter(name -> !name.isEmpty())
            .map(name -> request.with(Request.USER, name))
            .orElse(request);
    return Optional.of(new Caller(named, Optional.empty(), () -> proved || isOpen()))
        .filter(Caller::mayContinue);
  }

  private boolean isOpen() {
    return !settings.authenticates() && !users.areRequired();
  }

  private Optional<Login> userOf(DelegationToken token) {
    return users.byProof(
        token.user(), secret -> secret.hasDelegation(new String(token.password(), UTF_8)));
  }

  /** Logs a stranger's wrong token, and tells how long the refusal must wait. */
  Duration delay(HttpRequest http, Request request, InetAddress client) {
    return bearer(http).or(() -> request.text("delegation")).isPresent()
        ? users.failed(
            "WebHDFS", request.text(Request.USER).orElse(""), new InetSocketAddress(client, 0))
        : Duration.ZERO;
  }

  RemoteException refusal() {
    return Kind.UNAUTHENTICATED.because(
        "this port demands "
            + Stream.of(
                    Optional.of("a user's secret (Authorization: Bearer)")
                        .filter(any -> users.areRequired()),
                    settings.token().map(any -> "its token (Authorization: Bearer)"),
                    settings.clientCa().map(any -> "a client certificate"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" or ")));
  }

  private boolean isPassword(byte[] shown) {
    return password.filter(own -> MessageDigest.isEqual(own, shown)).isPresent();
  }

  boolean hasToken(HttpRequest http) {
    return hasOwnToken(http) || bearer(http).flatMap(users::byToken).isPresent();
  }

  private boolean hasOwnToken(HttpRequest http) {
    return bearer(http).filter(token -> isPassword(digest(token))).isPresent();
  }

  private static Optional<String> bearer(HttpRequest http) {
    return http.getHeader("Authorization").flatMap(it -> Authorization.of("Bearer", it.value()));
  }

  /** The handshake has checked it. */
  private boolean hasCertificate(HttpRequest http) {
    var tls = http.getAttribute(AttributeKeys.sslSession);
    try {
      return settings.clientCa().isPresent()
          && tls.isPresent()
          && tls.get().getSession().getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException none) {
      return false;
    }
  }

  /**
   * The token in the form that Hadoop's client can show. Others get null, as from HDFS without
   * Kerberos: a certificate must not be a way to a secret that outlasts it.
   */
  HttpResponse delegationToken(HttpRequest http, Request request, boolean tls) {
    Optional<Login> user = bearer(http).flatMap(users::byToken);
    if (user.isEmpty() && !hasOwnToken(http)) {
      return Responses.json("Token", null);
    }
    String kind = tls ? "SWEBHDFS delegation" : "WEBHDFS delegation";
    DelegationToken token =
        user.isPresent()
            ? new DelegationToken(
                user.get().name(), Verifier.delegation(bearer(http).orElseThrow()).getBytes(UTF_8))
            : new DelegationToken(request.user().orElse(""), password.orElseThrow());
    String text = token.encode(kind, request.text("service").orElse(""));
    return Responses.json("Token", HdfsJson.object().put("urlString", text));
  }
}
