package dev.troupe.tx;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.net.Failures;
import dev.troupe.replicated.index.FeedPage;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.site.Indexes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The committed changes of one type of entities, or of one table. Each comes once, and those of an
 * entity or a key come in the order of their commits. Offsets are the same on all members. Any
 * thread may call.
 *
 * @param <S> an entity's state, or a row's value
 */
public final class Feed<S> {

  /** The offset that a reader has reached, and that at which it ends. */
  private record Span(long after, long last) {}

  private static final long ENDLESS = Long.MAX_VALUE;

  private final ActorSystem<?> system;
  private final Indexes indexes;
  private final String name;
  private final Function<StoredChange, S> state;

  Feed(ActorSystem<?> system, Indexes indexes, String name, Function<StoredChange, S> state) {
    this.system = system;
    this.indexes = indexes;
    this.name = name;
    this.state = state;
  }

  /** The name under which the journal stores the feed. */
  @InternalApi
  public static String ofEntities(String type) {
    return "entities/" + type;
  }

  @InternalApi
  public static String ofTable(Site table) {
    return "tables/" + table.name();
  }

  /**
   * The changes after an offset, and all later ones. The stream fails with a {@link
   * FeedOffsetException} as soon as it would have to leave one out.
   *
   * @param after that of an entry, of {@link #end}, or {@link Offset#noOffset} for the first change
   */
  public Source<FeedEntry<S>, NotUsed> changes(Offset after) {
    return unwrapped(read(new Span(numberOf(after), ENDLESS)));
  }

  /** Likewise, but ends with the last change that the feed has when the stream begins. */
  public Source<FeedEntry<S>, NotUsed> currentChanges(Offset after) {
    long first = numberOf(after);
    return unwrapped(
        Source.lazyCompletionStage(() -> checkedPage(first))
            .flatMapConcat(now -> read(new Span(first, now.last()))));
  }

  /** The offset of the last change so far. */
  public CompletionStage<Offset> end() {
    return page(ENDLESS).thenApply(now -> Offset.sequence(now.last()));
  }

  private static <T> Source<T, NotUsed> unwrapped(Source<T, NotUsed> source) {
    return source.mapError(CompletionException.class, Failures::cause);
  }

  private Source<FeedEntry<S>, NotUsed> read(Span whole) {
    return Source.unfoldAsync(whole, this::next).mapConcat(items -> items).map(this::entryOf);
  }

  private CompletionStage<Optional<Pair<Span, List<FeedPage.Item>>>> next(Span span) {
    if (span.after() >= span.last()) {
      return completedFuture(Optional.empty());
    }
    return checkedPage(span.after())
        .thenCompose(
            page -> {
              List<FeedPage.Item> items =
                  page.items().stream().filter(item -> item.offset() <= span.last()).toList();
              long reached = items.isEmpty() ? span.after() : items.get(items.size() - 1).offset();
              var step =
                  completedFuture(Optional.of(Pair.create(new Span(reached, span.last()), items)));
              return items.isEmpty()
                  ? Patterns.after(indexes.settings.pollInterval(), system, () -> step)
                  : step;
            });
  }

  private CompletionStage<FeedPage> checkedPage(long after) {
    return page(after)
        .thenApply(
            page -> {
              if (after != 0 && (after < page.base() || after > page.last())) {
                throw new FeedOffsetException(
                    "the offset %s is not of the feed %s, but of another feed or of other data"
                        .formatted(after, name));
              } else if (Math.max(after, page.base()) < page.dropped()) {
                throw new FeedOffsetException(
                    "the feed %s has dropped its changes up to the offset %s, so it cannot go on after %s; see troupe.tx.feed"
                        .formatted(name, page.dropped(), after));
              }
              return page;
            });
  }

  private CompletionStage<FeedPage> page(long after) {
    return completedFuture(indexes).thenCompose(all -> all.require("a feed").feed(name, after));
  }

  private FeedEntry<S> entryOf(FeedPage.Item item) {
    StoredChange change = Indexes.read(StoredChange.class, item.bytes());
    return new FeedEntry<>(
        Offset.sequence(item.offset()),
        change.id(),
        Optional.ofNullable(state.apply(change)),
        change.transaction(),
        Instant.ofEpochMilli(item.timeMillis()));
  }

  private static long numberOf(Offset offset) {
    if (offset instanceof Sequence sequence && sequence.value() >= 0) {
      return sequence.value();
    } else if (Offset.noOffset().equals(offset)) {
      return 0;
    }
    throw new IllegalArgumentException(
        "a feed takes Offset.noOffset() and the offsets of its entries, not " + offset);
  }
}
