package dev.troupe.gfs.master.metadata;

import dev.troupe.gfs.Quota;
import dev.troupe.gfs.common.FolderRow.Totals;
import dev.troupe.gfs.common.Packer;
import dev.troupe.gfs.common.Unpacker;

/**
 * A quota as it is stored. What lies in its folder is not here, since the folder counts that. A
 * cleared quota keeps its row until nothing is charged to it any more.
 *
 * @param bytes as {@link Quota#bytes()}
 * @param files as {@link Quota#files()}
 * @param staged the sum of the folders elsewhere that are charged to it
 * @param deleted the sum of the deletions that are charged to it
 */
public record QuotaRow(String path, long bytes, long files, Totals staged, Totals deleted) {

  static QuotaRow none(String path) {
    return new QuotaRow(path, Quota.NONE, Quota.NONE, Totals.NONE, Totals.NONE);
  }

  static QuotaRow unpack(String path, byte[] value) {
    Unpacker in = new Unpacker(value);
    return new QuotaRow(path, in.signed(), in.signed(), Totals.unpack(in), Totals.unpack(in));
  }

  /** Null if there is nothing to keep. */
  byte[] pack() {
    return equals(none(path))
        ? null
        : deleted.pack(staged.pack(new Packer().signed(bytes).signed(files))).toBytes();
  }

  public boolean hasLimit() {
    return bytes != Quota.NONE || files != Quota.NONE;
  }

  QuotaRow limited(long newBytes, long newFiles) {
    return new QuotaRow(path, newBytes, newFiles, staged, deleted);
  }

  QuotaRow withStaged(Totals more, int times) {
    return new QuotaRow(path, bytes, files, staged.plus(more, times), deleted);
  }

  QuotaRow withDeleted(Totals more, int times) {
    return new QuotaRow(path, bytes, files, staged, deleted.plus(more, times));
  }
}
