package dev.troupe.frangipani;

import dev.troupe.frangipani.FrangipaniException.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The answers of one workstation that a crash could still make untrue. They enter the history when
 * a sync has vouched for them. Else their changes may or may not have happened, and their reads do
 * not count.
 */
final class Unsynced {
  private final List<Runnable> answers = new ArrayList<>();
  private long changes;
  private long synced;
  private boolean syncing;

  void onAnswer(boolean hasChanged, Runnable record) {
    changes += hasChanged ? 1 : 0;
    if (changes == synced) {
      record.run();
    } else {
      answers.add(record);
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
