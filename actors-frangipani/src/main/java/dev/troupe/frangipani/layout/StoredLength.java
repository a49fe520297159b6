package dev.troupe.frangipani.layout;

import dev.troupe.frangipani.petal.Cut;
import dev.troupe.frangipani.petal.Put;
import java.util.Optional;

/**
 * How much of a file Petal has. A truncation reaches Petal only with the next write-back; until
 * then Petal has bytes that must not be read, even if the file grows again.
 */
public final class StoredLength {
  private static final long UNCUT = Long.MAX_VALUE;

  /** From here on a byte that is not cached is 0. */
  private long valid;

  /** Petal has nothing from here on, once the write-back under way has ended. */
  private long extent;

  private long cutAt = UNCUT;

  /** Of the inode that the last write-back has taken. */
  private Holes holes;

  public StoredLength(Inode file) {
    valid = file.dataBytes();
    extent = valid;
    holes = file.holes;
  }

  public long valid() {
    return valid;
  }

  public void truncate(long size) {
    valid = Math.min(valid, size);
    if (size < extent) {
      cutAt = Math.min(cutAt, size);
    }
  }

  public boolean awaitsCut() {
    return cutAt != UNCUT;
  }

  /** When a write-back begins. */
  public Optional<Cut> takeCut(long inode) {
    if (cutAt == UNCUT) {
      return Optional.empty();
    }
    Cut cut = Layout.cut(inode, cutAt, extent);
    extent = cutAt;
    cutAt = UNCUT;
    return Optional.of(cut);
  }

  /** The cut that takes back a write of bytes up to {@code end}, if those go beyond the extent. */
  public Optional<Cut> undoOf(long inode, long end) {
    return end > extent ? Optional.of(Layout.cut(inode, extent, end)) : Optional.empty();
  }

  /** The cut that takes back the write of a block, if that fills a hole before the extent. */
  public Optional<Cut> undoOf(Put data) {
    long offset = Layout.offsetOf(data.block());
    return offset < extent && data.bytes().length > 0 && holes.contains(offset)
        ? Optional.of(new Cut(data.block(), 0, data.block() + 1))
        : Optional.empty();
  }

  public void onTaken(Inode file) {
    holes = file.holes;
  }

  /** The cut that takes back a later write of so many bytes at the end. */
  public Cut next(long inode, int bytes) {
    return Layout.cut(inode, extent, extent + bytes);
  }

  public void extend(long end) {
    extent = Math.max(extent, end);
  }

  public void onWritten() {
    valid = Math.min(extent, cutAt);
  }
}
