package dev.troupe.app.node.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.node.NodeService;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.app.users.Credential;
import dev.troupe.net.audit.Origin;
import dev.troupe.net.http.HttpConnection;
import dev.troupe.net.port.Authorization;
import dev.troupe.net.users.Login;
import dev.troupe.net.users.Shares;
import dev.troupe.net.users.Users;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Checks the user of a request to the node's HTTP routes, once the cluster has users. */
public final class HttpLogins {
  private static final AttributeKey<Login> USER = AttributeKey.create("user", Login.class);
  private static final AttributeKey<Shares.Holding> PLACE =
      AttributeKey.create("place", Shares.Holding.class);
  private static final HttpHeader CHALLENGE =
      RawHeader.create("WWW-Authenticate", "Basic realm=\"troupe\"");

  /** Below the port's own time limit. */
  private static final int WAIT_SECONDS = 4;

  private final ActorSystem<?> system;
  private final Users users;

  HttpLogins(ActorSystem<?> system) {
    this.system = system;
    this.users = Users.get(system);
  }

  /** The user whom the request's route has permitted; empty in a cluster without users. */
  public static Optional<Login> user(HttpRequest request) {
    return request.getAttribute(USER);
  }

  /** Who has sent the request, for the audit log. */
  public static Origin origin(HttpRequest request) {
    return Origin.of(user(request), port(request), client(request));
  }

  /** For a route that has a password of its own, and refuses the request. */
  public static void refused(ActorSystem<?> system, HttpRequest request) {
    if (request.getHeader("Authorization").isPresent()) {
      Users.get(system).refused(port(request), "", client(request));
    }
  }

  private static String port(HttpRequest request) {
    return request.getAttribute(AttributeKeys.sslSession).isPresent() ? AdminPort.NAME : "HTTP";
  }

  /** Serves a port's connections, and counts each towards the share of the user who logs in. */
  static Flow<HttpRequest, HttpResponse, ?> withShares(
      ServerSettings port,
      Supplier<Function<HttpRequest, CompletionStage<HttpResponse>>> ofConnection) {
    Shares shares = new Shares(port.getMaxConnections(), "connections of this port");
    return Flow.fromMaterializer(
        (materializer, attributes) -> {
          Shares.Holding place = shares.open();
          var routes = ofConnection.get();
          return Flow.of(HttpRequest.class)
              .mapAsync(1, request -> routes.apply(request.addAttribute(PLACE, place)))
              .watchTermination(
                  (none, end) ->
                      end.whenCompleteAsync((done, broken) -> place.close(), Runnable::run));
        });
  }

  CompletionStage<HttpResponse> answer(HttpRequest request, NodeService.Route route) {
    return users.areKnown()
        ? check(request, route)
        : users
            .whenKnown()
            .completeOnTimeout(null, WAIT_SECONDS, TimeUnit.SECONDS)
            .thenComposeAsync(waited -> check(request, route), system.executionContext());
  }

  private CompletionStage<HttpResponse> check(HttpRequest request, NodeService.Route route) {
    if (!users.areKnown()) {
      return refuse(request, 503, ClusterUsers.UNKNOWN);
    } else if (!users.areRequired()) {
      return route
          .answer(request)
          .thenApply(it -> onlyWhile(() -> !users.areRequired(), request, it));
    }
    Optional<Credential> shown = shown(request);
    if (shown.isEmpty()) {
      return refuse(request, 401, "this needs a user; " + CommandUser.HINT);
    }
    String name = shown.get().name();
    Optional<Login> user =
        users.byToken(shown.get().secret()).filter(it -> name.isEmpty() || it.name().equals(name));
    if (user.isEmpty()) {
      Duration delay = users.failed(port(request), name, client(request));
      return Patterns.after(delay, system, () -> refuse(request, 401, "wrong user or secret"));
    }
    Optional<String> overShare = request.getAttribute(PLACE).flatMap(place -> place.hold(user, 1));
    if (overShare.isPresent()) {
      return refuse(request, 503, overShare.get()).thenApply(HttpConnection::closing);
    }
    BooleanSupplier permitted = () -> route.permits(user.get(), request);
    return permitted.getAsBoolean()
        ? route
            .answer(request.addAttribute(USER, user.get()))
            .thenApply(it -> onlyWhile(permitted, request, it))
        : refuse(request, 403, user.get().name() + " has no right to " + request.getUri().path());
  }

  /** A bearer's name is empty. */
  private static Optional<Credential> shown(HttpRequest request) {
    return request
        .getHeader(CommandUser.HEADER)
        .map(HttpHeader::value)
        .flatMap(Credential::parse)
        .or(
            () ->
                request
                    .getHeader("Authorization")
                    .map(HttpHeader::value)
                    .flatMap(HttpLogins::parse));
  }

  private static Optional<Credential> parse(String header) {
    return Authorization.basic(header)
        .flatMap(both -> Credential.parse(new String(both, UTF_8)))
        .or(() -> Authorization.of("Bearer", header).map(secret -> new Credential("", secret)));
  }

  /** Null if the request does not tell it. */
  static InetSocketAddress client(HttpRequest request) {
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(from -> from.getAddress().map(host -> new InetSocketAddress(host, from.getPort())))
        .orElse(null);
  }

  /** Ends a long answer when its client loses the right to it, unless by that very request. */
  private static HttpResponse onlyWhile(
      BooleanSupplier permitted, HttpRequest request, HttpResponse response) {
    if (!response.entity().isChunked() || request.getUri().path().equals(UserRoutes.CHANGE)) {
      return response;
    }
    return response.transformEntityDataBytes(
        Flow.of(ByteString.class)
            .map(
                bytes -> {
                  if (!permitted.getAsBoolean()) {
                    throw new IOException("the client has lost its right");
                  }
                  return bytes;
                }));
  }

  /** A command gets 403 for 401, whose reason the JDK's client would drop. */
  private CompletionStage<HttpResponse> refuse(HttpRequest request, int status, String why) {
    boolean challenges = status == 401 && request.getHeader(CommandUser.HEADER).isEmpty();
    return LongCalls.refuse(system, request, status == 401 && !challenges ? 403 : status, why)
        .thenApply(refusal -> challenges ? refusal.addHeader(CHALLENGE) : refusal);
  }
}
