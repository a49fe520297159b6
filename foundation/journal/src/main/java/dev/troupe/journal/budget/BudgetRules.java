package dev.troupe.journal.budget;

import java.util.List;
import java.util.stream.Stream;

/**
 * Decides how much of one file system each writer must leave free.
 *
 * @param all the accounts on that file system
 */
record BudgetRules(BudgetSettings settings, List<Usage> all) {

  /** The account may not grow while less than this is free. */
  long floor(Usage own) {
    return switch (own.priority()) {
      case JOURNAL -> settings.journalMinFree();
      case LOGGED -> forJournal(2) + nextSnapshots();
      case DATA -> dataFloor(own.keptFree()) + leftToOthers(own);
      case SCRATCH -> scratchFloor();
    };
  }

  /** Deletions and compactions write too. They may go on until only this is free. */
  long lastFloor(Usage own) {
    return Math.max(own.keptFree() / 4, forJournal(1));
  }

  /** The journal takes its space a whole write-ahead file at a time. */
  private long forJournal(int segments) {
    return of(Priority.JOURNAL).findAny().isEmpty()
        ? 0
        : settings.journalMinFree() + segments * settings.segmentBytes();
  }

  /** A Raft log shrinks only after a new snapshot stands beside the old one. */
  private long nextSnapshots() {
    return used(Priority.LOGGED);
  }

  private long dataFloor(long keptFree) {
    return Math.max(keptFree, forJournal(2)) + nextSnapshots();
  }

  /** The largest system stops first, so that it does not stop the others. */
  private long leftToOthers(Usage own) {
    boolean alone = of(Priority.DATA).allMatch(other -> other.system().equals(own.system()));
    long share = Math.min(own.bytes() / 4, own.keptFree());
    return alone ? 0 : share;
  }

  /** The lowest kept-free counts: a higher one is meant to leave space to others. */
  private long scratchFloor() {
    long keptFree = of(Priority.DATA).mapToLong(Usage::keptFree).min().orElse(settings.keptFree());
    long ofData = dataFloor(keptFree);
    long ofLargest = of(Priority.DATA).mapToLong(this::leftToOthers).max().orElse(0);
    return ofData + ofLargest + Math.min(ofData, settings.keptFree()) / 4;
  }

  private long used(Priority priority) {
    return of(priority).mapToLong(Usage::bytes).sum();
  }

  private Stream<Usage> of(Priority priority) {
    return all.stream().filter(usage -> usage.priority() == priority);
  }
}
