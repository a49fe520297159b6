package dev.troupe.mapreduce.task;

import org.apache.pekko.annotation.InternalApi;

/** The number of the format that events and orders carry. Peers check it. */
@InternalApi
public final class JobFormat {

  /** Of accepted jobs, of their coordinators' journals and of orders. */
  public static final int OF_JOBS = 3;

  private JobFormat() {}
}
