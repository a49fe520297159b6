package dev.troupe.replicated;

import dev.troupe.journal.stream.Annexed;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.FeedPage;
import dev.troupe.replicated.index.Generation;
import dev.troupe.replicated.index.Listing;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Found;
import dev.troupe.replicated.protocol.GroupMessage.ListStreams;
import dev.troupe.replicated.protocol.GroupMessage.ReadFeed;
import dev.troupe.replicated.protocol.GroupMessage.ReadGeneration;
import dev.troupe.replicated.protocol.GroupMessage.ReadRows;
import dev.troupe.replicated.protocol.GroupMessage.Sweep;
import dev.troupe.replicated.protocol.GroupMessage.Swept;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.annotation.InternalApi;

/** Reads what {@link Annex}es have written, linearizably. Any thread may call. */
@InternalApi
public final class GroupIndexes {
  private final ReplicatedGroup group;

  /** Of the group that this system's replicated journal has. */
  public GroupIndexes(ClassicActorSystemProvider system) {
    group = ReplicatedGroup.get(system);
  }

  /** What an actor's event adapter gives the journal in the place of this event. */
  public static Object annexed(Object event, Annex annex) {
    return new Annexed(event, Wire.bytes(annex));
  }

  /** Whether this node's member leads the group, as far as it knows. */
  public boolean leads() {
    return group.leadership().term() > 0;
  }

  /** The first rows from one key, which is included, to another, which is not. */
  public CompletionStage<Listing> rows(String from, String to, int limit) {
    return ask(Listing.class, new ReadRows(from, to, limit));
  }

  public CompletionStage<Optional<byte[]>> row(String key) {
    return rows(key, null, 1)
        .thenApply(rows -> rows.items().stream().findFirst().map(Listing.Item::value));
  }

  /** The entries after an offset, or from the first after 0; none if those are dropped. */
  public CompletionStage<FeedPage> feed(String feed, long after) {
    return ask(FeedPage.class, new ReadFeed(feed, after));
  }

  public CompletionStage<Generation> generation(String persistenceId) {
    return ask(Generation.class, new ReadGeneration(persistenceId));
  }

  /**
   * The persistence ids with a prefix, with their labels; shorter ones come first.
   *
   * @param after what follows the prefix in the last id of the page before, or nothing
   * @param maxLength the most bytes of such an id
   */
  public CompletionStage<Listing> streams(String prefix, String after, int maxLength, int limit) {
    return ask(Listing.class, new ListStreams(prefix, prefix + after, maxLength, limit));
  }

  /** Drops expired rows, and what a feed has beyond these limits; true if more rows are due. */
  public CompletionStage<Boolean> sweep(Duration keep, long maxBytes) {
    return group
        .calls
        .call(new Sweep(keep.toMillis(), maxBytes))
        .thenApply(answer -> ((Swept) answer).more());
  }

  private <T> CompletionStage<T> ask(Class<T> type, GroupMessage query) {
    return group.calls.expect(Found.class, query).thenApply(found -> type.cast(found.answer()));
  }
}
