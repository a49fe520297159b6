package dev.troupe.mapreduce.protocol;

import dev.troupe.mapreduce.task.AttemptId;

/** Under which names the participants are registered at the network of their nodes. */
public final class MapReduceActors {

  /** Takes jobs, on the one node whose coordinators run them. */
  public static final String REGISTRY = "mapreduce-registry";

  /** The worker of a node. */
  public static final String WORKER = "mapreduce-worker";

  /** Runs the drivers of chains on its node. */
  public static final String DRIVERS = "mapreduce-drivers";

  /** Gives the map output of its node to those who reduce it. */
  public static final String OUTPUTS = "mapreduce-outputs";

  /** Gives what the tasks of its node have printed. */
  public static final String LOGS = "mapreduce-logs";

  /** One run of a reduce task, while it fetches its input. */
  public static String attempt(AttemptId id) {
    return "mapreduce-" + id;
  }

  private MapReduceActors() {}
}
