package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;

/** Where an attempt is, as its worker tells it. */
public enum AttemptState implements KryoMessage {
  /** It fetches its input, or runs. */
  RUNNING,
  /** Its output is whole; the coordinator decides whether it is the task's. */
  READY,
  /** It has no output. */
  FAILED
}
