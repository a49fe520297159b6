package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The calls that a driver has beside those for files. */
interface DriverNode {

  /** The chain, with the names of its jars among the task's side files. */
  record Work(Drive order, List<String> jars, int clusterVersion) {}

  CompletionStage<Work> work();

  /** The node adds the driver's fencing token. */
  CompletionStage<JobStatus> ask(DriverCall call);

  CompletionStage<JobStatus> whenEnded(String step);
}
