package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;

/** What has become of an attempt, as its coordinator sees it. */
public enum AttemptOutcome implements KryoMessage {
  /** It was given to a worker, or a worker has told a new coordinator of it. */
  RUNNING,
  /** Its output is the task's. */
  DONE,
  /** It has failed by itself. */
  FAILED,
  /** Its worker was lost, has restarted, or does not know it (§3.3). */
  LOST,
  /** It is not needed: another attempt was faster, it gave way, or the job has ended. */
  STOPPED,
  /** It was done, but its map output cannot be had any more (§3.3). */
  OUTPUT_LOST
}
