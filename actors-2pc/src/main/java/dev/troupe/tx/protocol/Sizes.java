package dev.troupe.tx.protocol;

import dev.troupe.tx.Site;
import dev.troupe.tx.protocol.TxMessage.Branch;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Prepare;

/** What rows take in a message, at most. */
public final class Sizes {
  private static final int ROW_OVERHEAD = 12;
  private static final int CHARACTER_BYTES = 3;

  private static final int BRANCH_OVERHEAD = 100;

  private Sizes() {}

  /** What an entity adds to the request for the commit. */
  public static long of(Site entity) {
    return BRANCH_OVERHEAD + of(entity.id(), null);
  }

  public static long of(String key, byte[] value) {
    return ROW_OVERHEAD
        + (long) CHARACTER_BYTES * key.length()
        + (value == null ? 0 : value.length);
  }

  public static long ofWritesIn(TxMessage message) {
    Branch branch =
        message instanceof Prepare prepare
            ? prepare.branch()
            : message instanceof CommitAlone alone ? alone.branch() : null;
    return branch == null
        ? 0
        : branch.writes().stream().mapToLong(write -> of(write.key(), write.value())).sum();
  }

  public static long of(TxMessage.Keyed keyed) {
    return of(keyed.key(), keyed.result() == null ? null : keyed.result().bytes());
  }
}
