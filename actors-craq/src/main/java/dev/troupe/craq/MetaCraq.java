package dev.troupe.craq;

import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/** The client with the further calls that memcached's meta commands need; see {@code Marks}. */
@InternalApi
public interface MetaCraq extends Craq {
  /** Adds an empty item that is claimed; else {@code EXISTS}. */
  CompletionStage<Result> vivify(Key key, Expiry expiry);

  /** Marks an item as claimed; {@code EXISTS} if it is already. */
  CompletionStage<Result> claim(Key key);

  /** Makes a new version of an item that is stale and unclaimed. A null expiry keeps the old. */
  CompletionStage<Result> invalidate(Key key, Expiry expiry);

  /** Increments or decrements, and gives the counter a new expiry. */
  CompletionStage<Result> countAndTouch(Key key, boolean up, long delta, Expiry expiry);

  @Override
  MetaCraq ifToken(long token);
}
