package dev.troupe.journal.stream;

import java.util.ArrayList;
import java.util.List;

/**
 * Events of one actor that follow each other in its own stream and in an index.
 *
 * @param shift an event's offset less its sequence number
 */
public record EventRun(String persistenceId, long first, long last, long shift) {

  /** The same events in as few runs as can be, since each run costs a read. */
  public static List<EventRun> joined(List<EventRun> runs) {
    List<EventRun> joined = new ArrayList<>();
    for (EventRun next : runs) {
      EventRun run = joined.isEmpty() ? null : joined.get(joined.size() - 1);
      if (run != null
          && run.persistenceId.equals(next.persistenceId)
          && run.last + 1 == next.first
          && run.shift == next.shift) {
        joined.set(
            joined.size() - 1, new EventRun(run.persistenceId, run.first, next.last, run.shift));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }
}
