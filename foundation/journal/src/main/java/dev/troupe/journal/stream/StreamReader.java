package dev.troupe.journal.stream;

import dev.troupe.journal.JournalException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads the {@link Streams} of a journal, for recoveries and queries. Any thread may call. */
public interface StreamReader {
  /** A page ends with the entry that brings it to this size. */
  long PAGE_BYTES = 1 << 20;

  /**
   * Some entries of a stream, in order.
   *
   * @param highest the stream's highest number before they were read
   * @param deleted up to where the stream was deleted after they were read
   */
  record Page(long highest, List<StoredEvent> entries, long deleted) {

    /** The number of the last entry; the page must have one. */
    public long last() {
      return entries.get(entries.size() - 1).sequence();
    }
  }

  /** The first entries within both bounds; none only if the stream has none there. */
  CompletionStage<Page> read(byte[] stream, long from, long to, int most);

  /** Takes a step in building the {@link SliceIndex}, in the order of the journal's writes. */
  default CompletionStage<Void> indexSlices(SliceIndex.Step step) {
    return CompletableFuture.failedFuture(new JournalException("this journal has no slices"));
  }
}
