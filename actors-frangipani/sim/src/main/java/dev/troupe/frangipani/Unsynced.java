package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The answers of one workstation that a crash could still make untrue. They enter the history when
 * a sync has vouched for them. Else their changes may or may not have happened, and their reads do
 * not count. A change that outlives a lost lease may take effect as late as that sync.
 */
final class Unsynced {
  private final List<Runnable> answers = new ArrayList<>();
  private final IntSupplier lostLeases;
  private long changes;
  private long synced;
  private boolean syncing;

  Unsynced(IntSupplier lostLeases) {
    this.lostLeases = lostLeases;
  }

  void onAnswer(boolean hasChanged, Runnable record, Runnable recordLate) {
    changes += hasChanged ? 1 : 0;
    if (changes == synced) {
      record.run();
    } else {
      int lost = lostLeases.getAsInt();
      answers.add(
          () -> {
            if (lost == lostLeases.getAsInt()) {
              record.run();
            } else if (hasChanged) {
              recordLate.run();
            }
          });
    }
  }

  long changes() {
    return changes - synced;
  }

  boolean isSyncing() {
    return syncing;
  }

  /** One at a time, as only one hears of a loss. */
  CompletionStage<Void> sync(Supplier<CompletionStage<Void>> call) {
    int covered = answers.size();
    long upTo = changes;
    syncing = true;
    return call.get()
        .whenComplete(
            (done, failure) -> {
              syncing = false;
              if (failure == null) {
                answers.subList(0, covered).forEach(Runnable::run);
                answers.subList(0, covered).clear();
                synced = upTo;
              } else if (Workload.reasonOf(failure) == Reason.LEASE_LOST) {
                answers.clear();
              }
            });
  }
}
