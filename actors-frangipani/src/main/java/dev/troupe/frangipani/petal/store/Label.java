package dev.troupe.frangipani.petal.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Whose disk this is, and how far it has been written. The map, the file of slots and the file
 * {@code label} each say so, and a file that has lost writes contradicts the others.
 *
 * @param commits atomic writes that are durable in the map
 * @param slotCommits those of them that have filled slots
 */
public record Label(long disk, long commits, long slotCommits) {
  /** A whole page, so that writing it needs no read of a sector that may be bad. */
  public static final int BYTES = 4096;

  private static final long MAGIC = 0x506574616c4c626cL;

  /** Empty unless the bytes are a whole label. */
  public static Optional<Label> of(byte[] bytes) {
    if (bytes == null || bytes.length != BYTES) {
      return Optional.empty();
    }
    ByteBuffer in = ByteBuffer.wrap(bytes).position(Long.BYTES);
    return Optional.of(new Label(in.getLong(), in.getLong(), in.getLong()))
        .filter(label -> Arrays.equals(label.bytes(), bytes));
  }

  public byte[] bytes() {
    ByteBuffer out =
        ByteBuffer.allocate(BYTES)
            .putLong(MAGIC)
            .putLong(disk)
            .putLong(commits)
            .putLong(slotCommits);
    return out.putInt(Row.checksum(Arrays.copyOf(out.array(), out.position()))).array();
  }

  public Label afterSlots() {
    return new Label(disk, commits, slotCommits + 1);
  }

  public Label afterCommit() {
    return new Label(disk, commits + 1, slotCommits);
  }
}
