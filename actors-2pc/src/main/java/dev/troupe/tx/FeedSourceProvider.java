package dev.troupe.tx;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Gives a {@link Feed} to Pekko Projections. No other class of this module needs {@code
 * pekko-projection-core}.
 */
public final class FeedSourceProvider<S> extends SourceProvider<Offset, FeedEntry<S>> {
  private final Feed<S> feed;
  private final Offset first;

  /** A projection without a stored offset begins with the feed's first change. */
  public FeedSourceProvider(Feed<S> feed) {
    this(feed, Offset.noOffset());
  }

  /** A projection without a stored offset begins after this one. */
  public FeedSourceProvider(Feed<S> feed, Offset first) {
    this.feed = feed;
    this.first = first;
  }

  @Override
  public CompletionStage<Source<FeedEntry<S>, NotUsed>> source(
      Supplier<CompletionStage<Optional<Offset>>> stored) {
    return stored.get().thenApply(offset -> feed.changes(offset.orElse(first)));
  }

  @Override
  public Offset extractOffset(FeedEntry<S> entry) {
    return entry.offset();
  }

  @Override
  public long extractCreationTime(FeedEntry<S> entry) {
    return entry.time().toEpochMilli();
  }
}
