package dev.troupe.journal.query;

import dev.troupe.journal.SequenceGapException;
import dev.troupe.journal.disk.JournalLog;
import dev.troupe.journal.stream.EventCodec;
import dev.troupe.journal.stream.StoredEvent;
import dev.troupe.journal.stream.StreamReader;
import java.util.OptionalLong;

/** Looks for events that are missing in what was read. */
public final class Gaps {
  private static final String ADVICE = "restore the journal from a copy";

  private Gaps() {}

  /** Throws {@link SequenceGapException} unless the page goes on at {@code from} without a gap. */
  public static void check(String persistenceId, long from, long to, StreamReader.Page page) {
    long expected = Math.max(from, page.deleted() + 1);
    if (page.entries().isEmpty() && expected <= page.highest() && page.highest() <= to) {
      throw new SequenceGapException(persistenceId, expected, page.highest(), ADVICE);
    }
    for (StoredEvent event : page.entries()) {
      if (event.sequence() > expected) {
        judge(persistenceId, expected, event);
      }
      expected = Math.max(expected, event.sequence() + 1);
    }
  }

  private static void judge(String persistenceId, long expected, StoredEvent found) {
    OptionalLong skipped = EventCodec.skipped(found);
    long lastMissing = found.sequence() - 1 - skipped.orElse(0);
    if (skipped.isEmpty()) {
      JournalLog.gapInFormatOne(persistenceId, expected, lastMissing);
    } else if (lastMissing >= expected) {
      throw new SequenceGapException(persistenceId, expected, lastMissing, ADVICE);
    }
  }
}
