package dev.troupe.shards;

import dev.troupe.cluster.voters.DataHolder;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.shards.protocol.Hosting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** Moves the groups of a spread store off a node that leaves. */
@InternalApi
public record GroupHandover(StoreNode store) implements DataHolder {
  @Override
  public CompletionStage<Handover> retire(String leaving, boolean isAlone) {
    if (!store.client().isSharded() && !store.client().hosting().spread()) {
      return CompletableFuture.completedFuture(
          store.problem().map(Handover::waiting).orElse(Handover.DONE));
    }
    ShardAdmin admin = store.client().admin();
    return admin
        .hosting()
        .thenCompose(
            before ->
                before.spread()
                    ? admin
                        .retire(leaving)
                        .thenCompose(groups -> admin.hosting())
                        .thenApply(now -> of(now, leaving))
                    : CompletableFuture.completedFuture(Handover.DONE));
  }

  @Override
  public CompletionStage<?> keep(String node) {
    return store.client().hosting().spread()
        ? store.client().admin().keep(node)
        : CompletableFuture.completedFuture(null);
  }

  private static Handover of(Hosting now, String leaving) {
    List<String> groups = now.groupsOn(leaving);
    String names = String.join(", ", groups);
    if (groups.isEmpty()) {
      return Handover.DONE;
    }
    return groups.stream().anyMatch(now.moving()::contains)
        ? Handover.moving("its members of " + names + " move")
        : Handover.waiting("too few other nodes are up to take its members of " + names);
  }
}
