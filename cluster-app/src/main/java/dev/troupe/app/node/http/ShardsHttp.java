package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.shards.InDoubt;
import dev.troupe.shards.ShardAdmin;
import dev.troupe.shards.ShardException;
import dev.troupe.shards.StoreNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** What {@code POST /shards} does; {@link dev.troupe.app.client.ShardsClient} has its form. */
record ShardsHttp(ActorSystem<?> system) {

  CompletionStage<HttpResponse> carryOut(JsonNode wish) {
    StoreNode store =
        StoreNode.ifStarted(system)
            .orElseThrow(
                () -> new IllegalArgumentException("this node does not have the role store"));
    return answer(store, wish)
        .thenApply(answer -> MembersHttp.json(StatusCodes.OK, Json.MAPPER.valueToTree(answer)))
        .exceptionally(ShardsHttp::failed);
  }

  private static CompletionStage<?> answer(StoreNode store, JsonNode wish) {
    ShardAdmin admin = store.client().admin();
    List<String> names = wish.path("groups").valueStream().map(JsonNode::asText).toList();
    return switch (wish.path("ask").asText()) {
      case "placement" -> admin.placement();
      case "query" -> admin.query(wish.path("number").asInt(-1));
      case "hosting" -> admin.hosting();
      case "spread" ->
          store.spread(wish.path("copies").asInt()).thenCompose(done -> admin.hosting());
      case "join" -> store.join(names);
      case "leave" -> admin.leave(names);
      case "move" -> admin.move(wish.path("shard").asInt(-1), wish.path("group").asText());
      case "rebalance" -> admin.rebalance();
      case "in-doubt" ->
          admin.inDoubt(wish.path("group").asText()).thenApply(all -> Map.of("transactions", all));
      case "abort" ->
          admin
              .inDoubt(wish.path("group").asText())
              .thenCompose(all -> abort(admin, all, wish.path("id").asText()));
      default ->
          throw new IllegalArgumentException(
              "ask must be placement, query, hosting, spread, join, leave, move, rebalance, in-doubt or abort");
    };
  }

  private static CompletionStage<InDoubt> abort(ShardAdmin admin, List<InDoubt> all, String id) {
    InDoubt found =
        all.stream()
            .filter(one -> !one.committed() && one.id().toString().equals(id))
            .findFirst()
            .orElseThrow(() -> new ShardException(id + " is not in doubt at that group", true));
    return admin.abort(found).thenApply(done -> found);
  }

  private static HttpResponse failed(Throwable failure) {
    if (failure.getCause() instanceof ShardException known) {
      return MembersHttp.error(
          known.isRefused() ? StatusCodes.CONFLICT : StatusCodes.SERVICE_UNAVAILABLE,
          known.getMessage());
    }
    return MembersHttp.error(StatusCodes.INTERNAL_SERVER_ERROR, failure.toString());
  }
}
