package dev.troupe.aurora.volume;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * One change in the log, with the back links by which holes show (2018 §2.2).
 *
 * @param previous the LSN of the record before it in the volume
 * @param previousInGroup that of the record before it in its protection group
 * @param ends whether it is the last of its mini-transaction: a consistency point (§4.1)
 */
@InternalApi
public record RedoRecord(
    long lsn, long previous, long previousInGroup, boolean ends, Change change) {
  /** About what the numbers and lengths take in a message. */
  private static final int HEADER_BYTES = 24;

  public long page() {
    return change.page();
  }

  public static long bytes(Collection<RedoRecord> records) {
    long sum = 0;
    for (RedoRecord record : records) {
      sum += record.change.bytes();
    }
    return sum;
  }

  public static long bytesInMessage(Collection<RedoRecord> records) {
    long sum = 0;
    for (RedoRecord record : records) {
      sum += HEADER_BYTES + record.change.runs().length;
    }
    return sum;
  }

  /** The next records, up to the one that reaches the size. */
  public static List<RedoRecord> batch(Iterator<RedoRecord> from, long bytes) {
    List<RedoRecord> batch = new ArrayList<>();
    for (long left = bytes; left > 0 && from.hasNext(); ) {
      RedoRecord next = from.next();
      batch.add(next);
      left -= next.change.bytes();
    }
    return batch;
  }

  @Override
  public String toString() {
    return "%s<%s%s page %s".formatted(lsn, previousInGroup, ends ? " ends" : "", page());
  }
}
