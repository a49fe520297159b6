package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/** Where an attempt is, as its worker tells it. */
@InternalApi
public enum AttemptState implements KryoMessage {
  /** It fetches its input, or runs. */
  RUNNING,
  /** Its output is whole; the coordinator decides whether it is the task's. */
  READY,
  /** It has no output. */
  FAILED
}
