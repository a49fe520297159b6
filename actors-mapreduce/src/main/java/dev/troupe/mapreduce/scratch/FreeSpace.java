package dev.troupe.mapreduce.scratch;

import java.nio.file.Path;

/** The space of jobs on a disk that no node keeps accounts of. */
record FreeSpace(Path folder, long floor) implements ScratchSpace {
  /** As much as a node's jobs leave by default. */
  private static final long FLOOR = 640L << 20;

  /** A small job still runs on a disk that is nearly full: it may take half of the rest. */
  static FreeSpace of(Path folder) {
    return new FreeSpace(folder, Math.min(FLOOR, folder.toFile().getUsableSpace() / 2));
  }

  @Override
  public long measure() {
    return folder.toFile().getUsableSpace() - floor;
  }

  @Override
  public String limit() {
    return "jobs must leave %s MiB free on the disk of %s".formatted(floor >> 20, folder);
  }
}
