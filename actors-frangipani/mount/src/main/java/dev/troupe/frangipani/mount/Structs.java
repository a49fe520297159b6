package dev.troupe.frangipani.mount;

import dev.troupe.frangipani.FileStatus;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.petal.Blocks;
import dev.troupe.frangipani.petal.Usage;
import dev.troupe.frangipani.vfs.Vfs;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes the structures of replies.
 *
 * @param mounter is shown in place of user and group 0, who own the root and all files of Java
 *     programs and SFTP. Otherwise an ordinary account could write nowhere
 */
record Structs(Vfs.User mounter) {
  private static final long NANOS = 1_000_000_000;
  private static final int SECTOR = 512;
  private static final int FRAGMENT = 4096;
  private static final int DIRENT_BYTES = 24;
  private static final int NAME_MAX = 255;

  /** {@code fuse_entry_out}. The node has the generation in it. */
  void entry(ByteBuffer out, Vfs.Entry entry) {
    out.putLong(entry.node()).putLong(0);
    out.putLong(entry.nameNanos() / NANOS).putLong(entry.attributeNanos() / NANOS);
    out.putInt((int) (entry.nameNanos() % NANOS)).putInt((int) (entry.attributeNanos() % NANOS));
    status(out, entry.status());
  }

  /** {@code fuse_attr_out}. */
  void attributes(ByteBuffer out, Vfs.Entry entry) {
    out.putLong(entry.attributeNanos() / NANOS).putInt((int) (entry.attributeNanos() % NANOS));
    status(out.putInt(0), entry.status());
  }

  private void status(ByteBuffer out, FileStatus file) {
    out.putLong(file.inode())
        .putLong(file.size())
        .putLong((file.allocated() + SECTOR - 1) / SECTOR);
    List<Instant> times = List.of(file.accessed(), file.modified(), file.changed());
    times.forEach(time -> out.putLong(time.getEpochSecond()));
    times.forEach(time -> out.putInt(time.get(ChronoField.NANO_OF_SECOND)));
    out.putInt(file.kind().type() | file.mode()).putInt(file.links());
    out.putInt(file.uid() == 0 ? mounter.uid() : file.uid());
    out.putInt(file.gid() == 0 ? mounter.gid() : file.gid());
    out.putInt(file.device()).putInt(Blocks.SIZE).putInt(0);
  }

  /** As many {@code fuse_dirent} as fit. */
  static void listing(ByteBuffer out, List<Vfs.Listed> entries, int size) {
    int end = out.position() + size;
    for (Vfs.Listed listed : entries) {
      byte[] name = NameBytes.encode(listed.entry().name());
      int padded = (name.length + 7) & ~7;
      if (out.position() + DIRENT_BYTES + padded > end) {
        return;
      }
      out.putLong(listed.entry().inode()).putLong(listed.offset());
      out.putInt(name.length).putInt(listed.entry().kind().type() >> 12);
      out.put(Arrays.copyOf(name, padded));
    }
  }

  /** {@code fuse_statfs_out}. Nobody counts the inodes, which zeros say. */
  static void usage(ByteBuffer out, Usage usage) {
    long free = Math.max(0, usage.available()) / FRAGMENT;
    out.putLong(usage.used() / FRAGMENT + free).putLong(free).putLong(free).putLong(0).putLong(0);
    out.putInt(FRAGMENT).putInt(NAME_MAX).putInt(FRAGMENT).put(new byte[28]);
  }
}
