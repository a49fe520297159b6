package dev.troupe.app.node.http;

import com.typesafe.config.ConfigException;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.routes.AccountRefused;
import dev.troupe.net.http.HttpConnection;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.peer.Peers;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Lets other accounts of the machine use the HTTP port only as users, at every route. */
final class HttpAccounts {
  private final ActorSystem<?> system;
  private final HttpLogins logins;
  private final AllowedAccounts accounts;
  private final InetSocketAddress local;
  private final NodeService.Route routes;

  HttpAccounts(ActorSystem<?> system, HttpLogins logins, int port, NodeService.Route routes) {
    this.system = system;
    this.logins = logins;
    this.accounts = AllowedAccounts.of(system.settings().config());
    this.local = new InetSocketAddress(NetUtil.LOCALHOST4, port);
    this.routes = routes;
    if (Peers.OWN_UID < 0 && !accounts.all()) {
      throw new ConfigException.BadValue(
          AllowedAccounts.SETTING,
          "must be [\"*\"], as `troupe up --open` writes: only Linux tells a client's account");
    }
  }

  /** Pekko tells a connection's client only with its requests, which come one after the other. */
  Function<HttpRequest, CompletionStage<HttpResponse>> forConnection() {
    return new Function<>() {
      private NodeService.Route chosen;

      @Override
      public CompletionStage<HttpResponse> apply(HttpRequest request) {
        if (chosen == null) {
          Optional<String> stranger = accounts.refusalOfClient(local, HttpLogins.client(request));
          chosen = stranger.isEmpty() ? routes : next -> answerStranger(next, stranger.get());
        }
        return chosen.answer(request);
      }
    };
  }

  private CompletionStage<HttpResponse> answerStranger(HttpRequest request, String why) {
    NodeService.Route forUsers =
        next -> HttpLogins.user(next).isPresent() ? routes.answer(next) : refuse(next, why);
    return logins
        .answer(request, forUsers.permitting((user, any) -> user.isValid()))
        .thenApply(
            response ->
                response.status().intValue() == 401 || response.status().intValue() == 403
                    ? response.addHeader(RawHeader.create(AccountRefused.HEADER, why))
                    : response);
  }

  private CompletionStage<HttpResponse> refuse(HttpRequest request, String why) {
    AllowedAccounts.log("HTTP", why);
    return LongCalls.refuse(system, request, 403, why).thenApply(HttpConnection::closing);
  }
}
