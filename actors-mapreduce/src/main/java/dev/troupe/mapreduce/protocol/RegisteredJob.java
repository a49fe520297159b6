package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;

/**
 * A job that has not ended.
 *
 * @param accepted what it is
 * @param coordinator number of its coordinator; -1 as long as it waits for one
 * @param killed whether it is to end without a result
 */
public record RegisteredJob(MapReduceEvent.JobAccepted accepted, int coordinator, boolean killed)
    implements KryoMessage {

  public static final int WAITS = -1;

  public boolean waits() {
    return coordinator == WAITS;
  }
}
