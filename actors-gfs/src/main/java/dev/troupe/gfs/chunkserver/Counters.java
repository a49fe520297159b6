package dev.troupe.gfs.chunkserver;

/** Counts a chunkserver's work since its start. */
final class Counters {
  long reads;
  long readBytes;
  long writes;
  long writtenBytes;
}
