package dev.troupe.gfs;

/** A path that one user alone changes, and what stands there as far as that user knows. */
final class OwnFile {
  final String path;

  /** Null if there is nothing. */
  byte[] content;

  /** How often it was changed, or may have been. */
  int changes;

  /** How many read it just now. */
  int readers;

  /** Whether it is being changed. */
  boolean changing;

  OwnFile(String path) {
    this.path = path;
  }

  /** Whether the folder in which it is was surely made: putting a file there does so. */
  boolean hasFolder() {
    return changes > 0 || path.lastIndexOf('/') == path.indexOf('/', 1);
  }

  boolean isIdle() {
    return readers == 0 && !changing;
  }
}
