package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.metadata.AppendRules;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lets a plain file have one writer at a time. The operation log knows the writer's draft, so a new
 * master knows it too. A writer that is silent for half a lease loses its draft to the next one.
 */
final class Writers {

  private record Writer(long draftId, long heardNanos) {}

  private final GfsSettings settings;
  private final long sinceNanos;

  /** By the id of the file. */
  private final TreeMap<Long, Writer> writers = new TreeMap<>();

  private boolean knowsFormerWriters;

  /**
   * @param sinceNanos when this incarnation of the master began
   */
  Writers(GfsSettings settings, long sinceNanos) {
    this.settings = settings;
    this.sinceNanos = sinceNanos;
  }

  /** Somebody works on this draft. */
  void heard(FileEntry draft, long nanos) {
    if (draft.origin() != 0) {
      writers.put(draft.origin(), new Writer(draft.id(), nanos));
    }
  }

  /** Why the file cannot have this writer yet; empty if it has no other any more. */
  Optional<Refused> makeWay(Turn turn, long id, GfsEvent.Reopened next) {
    findFormerWriters(turn);
    Writer writer = writers.get(next.fileId());
    if (writer != null && isAtWork(turn, writer)) {
      if (turn.nanos() - writer.heardNanos() < settings.lease().toNanos() / 2) {
        return Optional.of(new Refused(id, Refusal.BUSY, RefusalTexts.ANOTHER_WRITER));
      }
      turn.record(new GfsEvent.DraftDropped(writer.draftId()));
    }
    writers.put(next.fileId(), new Writer(next.draftId(), turn.nanos()));
    return Optional.empty();
  }

  private void findFormerWriters(Turn turn) {
    if (!knowsFormerWriters) {
      knowsFormerWriters = true;
      for (FileEntry file : turn.state().names().unnamed().after(0)) {
        if (AppendRules.isReopened(file)) {
          writers.putIfAbsent(file.origin(), new Writer(file.id(), sinceNanos));
        }
      }
    }
  }

  private static boolean isAtWork(Turn turn, Writer writer) {
    return AppendRules.isReopened(turn.state().names().file(writer.draftId()));
  }

  void tick(Turn turn) {
    writers.values().removeIf(writer -> !isAtWork(turn, writer));
  }
}
