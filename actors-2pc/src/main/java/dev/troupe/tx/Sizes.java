package dev.troupe.tx;

import dev.troupe.tx.TxMessage.Branch;
import dev.troupe.tx.TxMessage.CommitAlone;
import dev.troupe.tx.TxMessage.Prepare;

/** What rows take in a message, at most. */
final class Sizes {
  private static final int ROW_OVERHEAD = 12;
  private static final int CHARACTER_BYTES = 3;

  private static final int BRANCH_OVERHEAD = 100;

  private Sizes() {}

  /** What an entity adds to the request for the commit. */
  static long of(Site entity) {
    return BRANCH_OVERHEAD + of(entity.id(), null);
  }

  static long of(String key, byte[] value) {
    return ROW_OVERHEAD
        + (long) CHARACTER_BYTES * key.length()
        + (value == null ? 0 : value.length);
  }

  static long ofWritesIn(TxMessage message) {
    Branch branch =
        message instanceof Prepare prepare
            ? prepare.branch()
            : message instanceof CommitAlone alone ? alone.branch() : null;
    return branch == null
        ? 0
        : branch.writes().stream().mapToLong(write -> of(write.key(), write.value())).sum();
  }

  static long of(TxMessage.Keyed keyed) {
    return of(keyed.key(), keyed.result() == null ? null : keyed.result().bytes());
  }
}
