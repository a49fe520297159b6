package dev.troupe.gfs;

/** Why a request was not done. Those that say so may be asked again. */
public enum Refusal {
  /** There is no such file, folder or chunk. */
  NOT_FOUND,
  /** The path, or something on the way to it, is there already. */
  ALREADY_EXISTS,
  /** A file where a folder is needed. */
  NOT_A_FOLDER,
  /** A folder where a file is needed. */
  IS_A_FOLDER,
  /** The folder has something in it. */
  NOT_EMPTY,
  /** The path, name or number is not one that can be used; the text says why. */
  BAD_REQUEST,
  /** No chunkserver has space, there are too few of them, or a quota is used up; again later. */
  NO_ROOM,
  /** Too much waits already; again later. */
  BUSY,
  /** The master has just begun, or moves the chunk to a new version; again soon. */
  NOT_YET,
  /**
   * The version is not the chunk's any more: ask the master for the lease, or the places, again.
   */
  STALE,
  /** The replica fails its checksums: read another one. */
  DAMAGED,
  /** The data that is to be written is not there: push it again. */
  NO_DATA,
  /** The record does not fit into the rest of the chunk, which is now full: append to the next. */
  CHUNK_FULL,
  /** The disk has failed, or nobody has an answer. */
  FAILED
}
