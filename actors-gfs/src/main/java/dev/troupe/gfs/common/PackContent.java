package dev.troupe.gfs.common;

import java.util.List;

/**
 * Files that a compaction takes out of one pack.
 *
 * @param files by offset; several may share a range
 */
public record PackContent(long packId, List<File> files) {

  /** A file, and where its bytes are. */
  public record File(long id, PackRange range) {}
}
