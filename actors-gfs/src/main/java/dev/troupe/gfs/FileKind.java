package dev.troupe.gfs;

/** What a path stands for. */
public enum FileKind {
  /** Has other paths below it. */
  FOLDER,
  /** Has one writer at a time, whose bytes appear all at once. */
  PLAIN,
  /** Any number of clients append records to it (§3.3). */
  RECORDS
}
