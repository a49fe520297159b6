package dev.troupe.gfs.common;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.kryo.KryoMessage;
import java.util.Optional;

/** The bytes of a small file in a pack. They never change. */
public record PackRange(long packId, int offset, int length) implements KryoMessage {

  /** The largest file that any setting lets into a pack. */
  public static final int MAX = GfsLimits.BLOCK;

  public long end() {
    return (long) offset + length;
  }

  /**
   * Stands in for a draft, of which the master knows nothing until it is published. It has the
   * pack's id, and the offset as a negative origin.
   *
   * @param chunkSize 0 for the master's default
   */
  public FileStatus asDraft(long chunkSize, int replication) {
    return new FileStatus(
        "",
        packId,
        FileKind.PLAIN,
        length,
        1,
        chunkSize,
        replication,
        0,
        FileAttributes.NONE,
        -1L - offset);
  }

  /** Reverses {@link #asDraft}; empty for a draft with chunks of its own. */
  public static Optional<PackRange> ofDraft(FileStatus draft) {
    return draft.originId() < 0
        ? Optional.of(
            new PackRange(draft.fileId(), (int) (-1 - draft.originId()), (int) draft.length()))
        : Optional.empty();
  }
}
