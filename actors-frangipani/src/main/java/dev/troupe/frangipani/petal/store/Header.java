package dev.troupe.frangipani.petal.store;

import java.nio.ByteBuffer;

/**
 * The first row of the physical map, which each commit replaces. Until the folder has its labels,
 * it has only the disk's number.
 *
 * @param digest the sum of the rows' digests. RocksDB takes a cut MANIFEST or a cut older log for a
 *     whole one, and then has the last commit without some earlier ones
 * @param epoch as {@link BlockStore#epoch}. It is 0 where the row ends before it
 */
public record Header(int format, Label label, long digest, long epoch) {
  static final int UNLABELLED = 1;
  public static final int FORMAT = 2;

  public static Header unlabelled(long disk) {
    return new Header(UNLABELLED, new Label(disk, 0, 0), 0, 0);
  }

  static Header of(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int format = in.getInt();
    return format == FORMAT
        ? new Header(
            format,
            new Label(in.getLong(), in.getLong(), in.getLong()),
            in.getLong(),
            in.hasRemaining() ? in.getLong() : 0)
        : new Header(format, new Label(format == UNLABELLED ? in.getLong() : 0, 0, 0), 0, 0);
  }

  boolean isLabelled() {
    return format > UNLABELLED;
  }

  byte[] bytes() {
    ByteBuffer out =
        ByteBuffer.allocate(isLabelled() ? 44 : 12).putInt(format).putLong(label.disk());
    if (isLabelled()) {
      out.putLong(label.commits()).putLong(label.slotCommits()).putLong(digest).putLong(epoch);
    }
    return out.array();
  }
}
