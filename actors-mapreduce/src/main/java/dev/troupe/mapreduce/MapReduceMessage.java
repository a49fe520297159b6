package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import java.util.List;
import java.util.Optional;

/**
 * What the participants say to each other. Messages may be lost, late or doubled. Clients repeat
 * what they ask; workers tell again and again how all their attempts stand, and coordinators answer
 * with what they want otherwise: nothing depends on a single message.
 */
public sealed interface MapReduceMessage extends KryoMessage {

  /** To the registry of jobs, which passes on to the coordinators what is theirs. */
  sealed interface ToRegistry extends MapReduceMessage {}

  /** To a worker. */
  sealed interface ToWorker extends MapReduceMessage {}

  /** To a client. */
  sealed interface ToClient extends MapReduceMessage {
    /** Of the request that is answered. */
    long id();
  }

  /** To who gives away the map output of a node. */
  sealed interface ToOutputs extends MapReduceMessage {}

  /** To a reduce task that fetches its input. */
  sealed interface ToReducer extends MapReduceMessage {}

  // ---- Clients and the registry ----

  /** A request of a client. */
  sealed interface ClientRequest extends ToRegistry {
    /** Who is answered. */
    Address replyTo();

    /** Counted by the client; the answer has the same. */
    long id();
  }

  /**
   * Runs a job. Answer: {@link Job}, or {@link Refused}. A job of an id that is known is answered
   * as it stands, and not run again.
   *
   * @param job its id, which no other job ever has
   */
  record Submit(Address replyTo, long id, String job, JobSpec spec) implements ClientRequest {}

  /** Answer: {@link Job}. */
  record AskJob(Address replyTo, long id, String job) implements ClientRequest {}

  /** Answer: {@link Jobs}, the latest first. */
  record ListJobs(Address replyTo, long id) implements ClientRequest {}

  /** Ends a job without a result, if it has not ended already. Answer: {@link Job}. */
  record KillJob(Address replyTo, long id, String job) implements ClientRequest {}

  /** Answer: {@link JobTimeline}. A registry of fd3f04f6 cannot read it, and stays silent. */
  record AskTimeline(Address replyTo, long id, String job) implements ClientRequest {}

  /**
   * The attempts of a job.
   *
   * @param nowMillis time of day by the clock that they are measured with
   */
  record JobTimeline(long id, Timeline timeline, long nowMillis) implements ToClient {}

  /** How a job stands. */
  record Job(long id, JobStatus status) implements ToClient {}

  /** All jobs that run or wait, and the last ones that have ended. */
  record Jobs(long id, List<JobStatus> jobs) implements ToClient {}

  /**
   * Not done.
   *
   * @param again whether the same request may be granted soon
   */
  record Refused(long id, boolean again, String text) implements ToClient {}

  // ---- Workers and coordinators (§3.1, §3.3) ----

  /**
   * A worker makes itself known, and tells how its attempts stand: regularly, and at once when one
   * of them ends. Answer: {@link ReportSeen}, and what coordinators want of it.
   *
   * @param worker where it is reached
   * @param life drawn at each start of the worker
   * @param number counted by the worker
   * @param rack where its machine stands
   * @param slots how many attempts it runs at once
   * @param attempts all that run, or that no coordinator has settled yet
   */
  record WorkerReport(
      Address worker, long life, long number, String rack, int slots, List<AttemptReport> attempts)
      implements ToRegistry {}

  /**
   * The registry has seen a report.
   *
   * @param life of the worker that made it
   * @param number of the report
   * @param jobs that have not ended. What a worker has of other jobs, since before it made the
   *     report, is garbage
   */
  record ReportSeen(long life, long number, List<String> jobs) implements ToWorker {}

  /** What a coordinator wants of a worker. */
  sealed interface Order extends ToWorker {
    /** Which attempt it is about. */
    AttemptId attempt();
  }

  /** Runs a map task; one that runs already goes on. */
  record RunMap(AttemptId attempt, JobSpec spec, Split split, List<Long> skip) implements Order {}

  /**
   * Runs a reduce task; one that runs already goes on.
   *
   * @param outputs its partition of all map tasks' output, in the order of their numbers, without
   *     those that are empty
   */
  record RunReduce(AttemptId attempt, JobSpec spec, List<MapOutput> outputs, List<Long> skip)
      implements Order {}

  /** Output of map tasks that is elsewhere now, for a reduce task that misses it. */
  record OutputsMoved(AttemptId attempt, List<MapOutput> outputs) implements Order {}

  /**
   * An attempt's end: its output is the task's, or it is not needed.
   *
   * @param committed whether its output is kept
   */
  record Settle(AttemptId attempt, boolean committed) implements Order {}

  // ---- Reduce tasks and the nodes that have their input (§3.1, step 5) ----

  /**
   * Reads a piece of a map task's output. Answer: {@link OutputPiece} or {@link NoOutput}.
   *
   * @param map the attempt whose output it is
   * @param partition number of the reduce task
   * @param offset in the partition
   * @param most how many bytes at most
   */
  record ReadOutput(Address replyTo, AttemptId map, int partition, long offset, int most)
      implements ToOutputs {}

  /**
   * What stands there.
   *
   * @param sum CRC-32C of the bytes
   */
  record OutputPiece(AttemptId map, long offset, byte[] bytes, int sum)
      implements ToReducer, Bulk {}

  /** The node does not have this output. */
  record NoOutput(AttemptId map) implements ToReducer {}

  // ---- Clients and the nodes that keep what tasks have printed ----

  /** To who gives away the task logs of a node. */
  sealed interface ToLogs extends MapReduceMessage {}

  /** Asks which logs a node has of a job, or of one of its tasks. Answer: {@link LogList}. */
  record ListLogs(Address replyTo, long id, String job, Optional<TaskId> task) implements ToLogs {}

  /**
   * The first of them, by task and attempt.
   *
   * @param omitted how many more there are
   */
  record LogList(long id, List<TaskLog> logs, int omitted) implements ToClient, Bulk {}

  /** Reads at most so many bytes of an attempt's log. Answer: {@link LogPiece}. */
  record ReadLog(Address replyTo, long id, AttemptId attempt, long offset, int most)
      implements ToLogs {}

  /** What stands there; nothing at the log's end, or if the log is gone. */
  record LogPiece(long id, byte[] bytes) implements ToClient, Bulk {}

  // ---- What a node hears of its cluster ----

  /** A node seems to have failed, or is back; a hint of the cluster's failure detector. */
  record NodeReachable(String node, boolean reachable) implements ToRegistry {}
}
