package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.replicated.index.Listing;
import dev.troupe.tx.entity.EntityKey;
import dev.troupe.tx.protocol.EntityLabel;
import dev.troupe.tx.protocol.EntityOrder;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.site.RowPages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lists a type's entities by the labels of their streams, and asks those whose label leaves doubt.
 */
record EntityListing(Entities<?, ?> entities, String type, Transactions client) {
  /** So many are asked at once. */
  private static final int MAX_ASKED = 32;

  CompletionStage<Page<List<String>>> page(String from, int limit) {
    RowPages.checked(limit);
    String prefix = Site.actor(type) + "|";
    if (from == null || !(from.isEmpty() || from.startsWith(prefix))) {
      throw new IllegalArgumentException(
          "the ids of '%s' begin at \"\", and go on at the next of one of their pages, not at %s"
              .formatted(type, from));
    }
    String after = from.isEmpty() ? from : from.substring(prefix.length());
    return completedFuture(client.indexes())
        .thenCompose(
            indexes ->
                indexes
                    .require("a list of ids")
                    .streams(prefix, after, prefix.length() + EntityKey.MAX_BYTES, limit))
        .thenCompose(streams -> pageOf(streams, prefix.length()));
  }

  private CompletionStage<Page<List<String>>> pageOf(Listing streams, int prefixLength) {
    List<CompletableFuture<Optional<String>>> ids = new ArrayList<>();
    List<CompletableFuture<?>> asked = new ArrayList<>();

    for (Listing.Item stream : streams.items()) {
      String key = stream.key().substring(prefixLength);
      EntityLabel label =
          stream.value() == null ? null : Indexes.read(EntityLabel.class, stream.value());
      if (label != null && label.exists() != null) {
        ids.add(completedFuture(Optional.of(label.entityId()).filter(any -> label.exists())));
      } else {
        Optional<String> id = label == null ? EntityKey.idOf(key) : Optional.of(label.entityId());
        ids.add(
            askAfter(
                asked.size() < MAX_ASKED
                    ? completedFuture(null)
                    : asked.get(asked.size() - MAX_ASKED),
                key,
                id));
        asked.add(ids.get(ids.size() - 1));
      }
    }
    Optional<String> next =
        streams.more() ? Optional.of(streams.items().get(ids.size() - 1).key()) : Optional.empty();
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> new Page<>(ids.stream().flatMap(id -> id.join().stream()).toList(), next));
  }

  private CompletableFuture<Optional<String>> askAfter(
      CompletableFuture<?> earlier, String key, Optional<String> id) {
    return earlier
        .thenCompose(
            done -> client.run(tx -> entities.order(tx, key, id.orElse(""), EntityOrder.EXISTS)))
        .thenApply(
            exists -> {
              if (exists && id.isEmpty()) {
                throw TxException.refused(
                    "the journal has only a hash of the long id of %s/%s; change or delete that entity once"
                        .formatted(type, key),
                    null);
              }
              return id.filter(any -> exists);
            });
  }
}
