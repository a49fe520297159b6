package dev.troupe.app.craq;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NodeService;
import dev.troupe.craq.CraqAdmin;
import dev.troupe.craq.CraqNode;
import dev.troupe.craq.CraqStatus;
import dev.troupe.net.Failures;
import dev.troupe.net.users.Login;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * {@code /chains} answers with all chains. A POST to {@code /chains/drain?node=NAME}, {@code
 * /chains/undrain?node=NAME} or {@code /chains/abandon-lost} changes them first.
 */
record ChainsRoute(ActorSystem<?> system, CraqAdmin admin) implements NodeService.Route {
  /** Below the time after which the HTTP port gives an answer of its own. */
  private static final int LIMIT_SECONDS = 4;

  @Override
  public boolean permits(Login user, HttpRequest request) {
    return request.getUri().path().equals("/chains") ? user.mayRead(CraqNode.ROLE) : user.isAdmin();
  }

  @Override
  public CompletionStage<HttpResponse> answer(HttpRequest request) {
    request.discardEntityBytes(system);
    String path = request.getUri().path();
    if (!path.equals("/chains") && !request.method().equals(HttpMethods.POST)) {
      return CompletableFuture.completedFuture(error(405, "a change takes a POST"));
    }
    String node = request.getUri().query().getOrElse("node", "");
    CompletionStage<CraqStatus> answer =
        switch (path) {
          case "/chains" -> admin.status();
          case "/chains/drain" -> known(node).thenCompose(admin::drain);
          case "/chains/undrain" -> known(node).thenCompose(admin::undrain);
          case "/chains/abandon-lost" -> admin.abandonLostChains();
          default -> CompletableFuture.failedFuture(new IllegalArgumentException("no such change"));
        };
    return answer
        .toCompletableFuture()
        .orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS)
        .handle(
            (status, failure) -> {
              if (failure == null) {
                return response(200, json(status));
              }
              Throwable cause = Failures.cause(failure);
              if (cause instanceof TimeoutException) {
                return error(
                    503, "the chains' manager does not answer; a change may still be made");
              }
              return error(
                  cause instanceof IllegalArgumentException ? 409 : 503, cause.getMessage());
            });
  }

  /** A misspelt name would look like a node that is drained already. */
  private CompletionStage<String> known(String node) {
    return admin
        .status()
        .thenApply(
            now -> {
              if (now.chainsOn(node) == 0
                  && now.nodes().stream().noneMatch(it -> it.name().equals(node))) {
                throw new IllegalArgumentException("the chains' manager knows no node " + node);
              }
              return node;
            });
  }

  private static HttpResponse error(int status, String why) {
    return response(status, JsonNodeFactory.instance.objectNode().put("error", why));
  }

  private static HttpResponse response(int status, ObjectNode json) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, json.toString());
  }

  static ObjectNode json(CraqStatus status) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("settled", status.settled());
    ArrayNode nodes = json.putArray("nodes");
    for (CraqStatus.NodeStatus node : status.nodes()) {
      nodes
          .addObject()
          .put("name", node.name())
          .put("alive", node.alive())
          .put("drained", node.drained())
          .put("full", node.full())
          .put("chains", status.chainsOn(node.name()));
    }
    ArrayNode chains = json.putArray("chains");
    for (CraqStatus.ChainStatus chain : status.chains()) {
      ArrayNode members =
          chains
              .addObject()
              .put("number", chain.number())
              .put("epoch", chain.epoch())
              .put("items", chain.items())
              .put("bytes", chain.bytes())
              .putArray("members");
      for (CraqStatus.MemberStatus member : chain.members()) {
        members
            .addObject()
            .put("node", member.node())
            .put("state", member.state().name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .put("committed", member.committed())
            .put("lag", member.lag());
      }
    }
    return json;
  }
}
