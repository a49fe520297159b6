package dev.troupe.vmft.copy;

import dev.troupe.vmft.protocol.Guest;
import dev.troupe.vmft.protocol.Guest.CopyId;
import java.time.Duration;

/** What a copy concludes from the arbiter's record and from its partner. */
final class CopyRules {
  private CopyRules() {}

  /** The other copy has won the test-and-set, or the guest has ended. */
  static boolean mustHalt(Guest guest, CopyId copy) {
    return !guest.copies().contains(copy);
  }

  /** The test-and-set of this epoch has gone to this copy (§2.3). */
  static boolean hasWon(Guest guest, CopyId copy, long epoch) {
    return guest.epoch() > epoch && guest.pair().primary().equals(copy);
  }

  /** A move needs the backup's place for its target. */
  static boolean wantsBackup(Guest guest, CopyId backup) {
    return guest.pair().moveTo().map(backup.node()::equals).orElse(guest.spec().hasBackup());
  }

  /** How long the primary rests between two steps, so that its backup catches up (§3.2). */
  static long restNanos(long lagNanos, Duration maxLag) {
    return Math.max(0, lagNanos - maxLag.toNanos()) / 4;
  }
}
