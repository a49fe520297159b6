package dev.troupe.bench.fs;

import java.util.Locale;

/** The groups of rows, in their order. */
public enum FsLoad {
  /** Large files. */
  LARGE,
  /** Small files of one client. */
  SMALL,
  /** Two clients in one directory. */
  SHARED,
  /** The modified Andrew benchmark. */
  ANDREW;

  /** As on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
