package dev.troupe.tx;

import dev.troupe.tx.protocol.KeyRange;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;

/** The reads of a transaction, or of a snapshot. Any thread may call. */
public interface Reads {

  /** A participant's rows from one key, which is included, to another, which is not. */
  CompletionStage<SortedMap<String, byte[]>> scan(Site participant, String from, String to);

  /**
   * The first rows of such a range: at most so many, and no more than fit into {@code
   * troupe.tx.max-bytes}. Pass {@link Page#next} as {@code from} for the following ones.
   */
  CompletionStage<Page<SortedMap<String, byte[]>>> scan(
      Site participant, String from, String to, int limit);

  default CompletionStage<Optional<byte[]>> get(Site participant, String key) {
    return scan(participant, key, KeyRange.of(key).to())
        .thenApply(rows -> Optional.ofNullable(rows.get(key)));
  }
}
