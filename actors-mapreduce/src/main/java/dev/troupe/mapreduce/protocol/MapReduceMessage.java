package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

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
   * as it stands, and not run again; a different job under that id is refused.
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

  /** Answer: {@link JobTimeline}. */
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

  // ---- The registry and the drivers of chains ----

  /**
   * Starts a chain's driver; one that runs already goes on.
   *
   * @param steps how many earlier drivers have begun
   * @param commits whether one of them has had leave to commit
   */
  record Drive(String job, int attempt, JobSpec spec, int steps, boolean commits)
      implements MapReduceMessage {}

  /** Answer: {@link Job}; or {@link Refused}, unless this attempt is the chain's latest. */
  record FromDriver(Address replyTo, long id, String job, int attempt, DriverCall call)
      implements ClientRequest {}

  // ---- Workers and coordinators (§3.1, §3.3) ----

  /**
   * A worker makes itself known, and tells how its attempts stand: regularly, and at once when one
   * of them ends. Answer: {@link ReportSeen}, and what coordinators want of it.
   *
   * @param worker where it is reached
   * @param incarnation drawn at each start of the worker
   * @param number counted by the worker
   * @param rack where its machine stands
   * @param slots how many attempts it runs at once; 0 while its disk has no space
   * @param foreign those of its attempts that are not in the format {@link JobFormat#OF_JOBS}
   * @param format the cluster version that it knows; 5 if its program has the version 6
   * @param attempts all that run, or that no coordinator has settled yet
   * @param busy how many slots are taken, also by attempts that are being stopped
   * @param declined orders since its last report for which it had no space
   * @param full why its disk has space for no job; else empty
   * @param evicted the jobs that have not fitted on its disk, each with the cause
   * @param cold whether its next task would have to start a JVM
   * @param noSandbox why it takes no tasks of users' jobs; empty if it does
   * @param queued the reduce tasks that have their input, and wait for a slot
   */
  @Growing
  record WorkerReport(
      Address worker,
      long incarnation,
      long number,
      String rack,
      int slots,
      List<AttemptReport> foreign,
      int format,
      List<AttemptReport> attempts,
      int busy,
      List<AttemptId> declined,
      String full,
      SortedMap<String, String> evicted,
      boolean cold,
      String noSandbox,
      List<AttemptId> queued)
      implements ToRegistry {

    /** Why it has no space or no sandbox for the job; empty if it may have. */
    public String noSpaceFor(String job) {
      return takesOwnerOf(job) ? evicted.getOrDefault(job, full) : noSandbox;
    }

    /** A user's job needs a sandbox. */
    public boolean takesOwnerOf(String job) {
      return noSandbox.isEmpty() || JobOwner.of(job).isEmpty();
    }

    /** The failure of a user's job if all workers are like this one. */
    public String sandboxRefusal() {
      return "no worker can make the sandbox of a user's job; on "
          + worker.node()
          + ": "
          + noSandbox;
    }

    public int freeSlots() {
      return slots - busy;
    }
  }

  /**
   * The registry has seen a report.
   *
   * @param incarnation of the worker that made it
   * @param number of the report
   * @param jobs that have not ended, and the ids of such pipelines. What a worker has of other
   *     jobs, since before it made the report, is garbage
   * @param format {@link JobFormat#OF_JOBS}
   */
  @Growing
  record ReportSeen(long incarnation, long number, List<String> jobs, int format)
      implements ToWorker {}

  /** What a coordinator wants of a worker. */
  sealed interface Order extends ToWorker {
    /** Which attempt it is about. */
    AttemptId attempt();
  }

  /**
   * Runs a map task; one that runs already goes on.
   *
   * @param format {@link JobFormat#OF_JOBS}
   */
  @Growing
  record RunMap(AttemptId attempt, JobSpec spec, Split split, List<Long> skip, int format)
      implements Order {}

  /**
   * Runs a reduce task; one that runs already goes on.
   *
   * @param outputs always empty; {@link OutputsAt} tells where its input is
   * @param format {@link JobFormat#OF_JOBS}
   * @param maps how many map tasks the job has
   */
  @Growing
  record RunReduce(
      AttemptId attempt,
      JobSpec spec,
      List<KryoMessage> outputs,
      List<Long> skip,
      int format,
      int maps)
      implements Order {}

  /**
   * Tells a reduce task which nodes have new map output.
   *
   * @param after the version that it must know for these to be all that has changed
   * @param version what it knows with these
   * @param all whether all map tasks were done at that version
   * @param damaged output that nodes may still offer, and that it must not take
   */
  record OutputsAt(
      AttemptId attempt,
      long after,
      long version,
      List<OutputNode> nodes,
      boolean all,
      List<AttemptReport.MissingOutput> damaged)
      implements Order {}

  /**
   * A node with map output of a job.
   *
   * @param outputs is asked with {@link FetchOutputs}
   * @param version at which it has last changed
   * @param maps how many tasks' output it has; with 0 it need not be asked any more
   */
  record OutputNode(Address outputs, long version, int maps) implements KryoMessage {}

  /**
   * An attempt's end: its output is the task's, or it is not needed.
   *
   * @param committed whether its output is kept
   */
  record Settle(AttemptId attempt, boolean committed) implements Order {}

  // ---- Reduce tasks and the nodes that have their input (§3.1, step 5) ----

  /**
   * Reads a reduce task's partition of all map output that a node has of its job, from a cursor on.
   * Answer: {@link OutputBatch}.
   *
   * @param request counted by the reduce task for this node
   * @param most how many bytes at most; 0 asks only where they are
   */
  record FetchOutputs(Address replyTo, long request, AttemptId reduce, OutputCursor from, int most)
      implements MapReduceMessage {}

  /**
   * A place in a node's list of a job's map output.
   *
   * @param incarnation of the worker whose list it is; any other begins with the first place
   * @param index in the list
   * @param offset in that output's partition
   */
  record OutputCursor(long incarnation, int index, long offset) implements KryoMessage {
    public static final OutputCursor FIRST = new OutputCursor(0, 0, 0);
  }

  /**
   * What stands there.
   *
   * @param node the one that answers
   * @param bytes of the parts, one after the other
   * @param sum their CRC-32C
   * @param more whether the list goes on at the next cursor
   * @param unsettled whether the node has output on which its coordinator's word has not come yet
   * @param folder the worker's, for a reduce task on its machine; empty if it is not to be used
   */
  record OutputBatch(
      String node,
      long request,
      List<OutputPart> parts,
      byte[] bytes,
      int sum,
      OutputCursor next,
      boolean more,
      boolean unsettled,
      String folder)
      implements MapReduceMessage, Bulk {

    @Override
    public boolean carriesData() {
      return bytes.length > 0;
    }
  }

  /**
   * What a batch has of one map task's partition; an empty partition has a part, too.
   *
   * @param start of the partition in the node's file
   * @param length of the whole partition
   * @param offset of the batch's bytes in the partition
   * @param bytes how many they are
   */
  record OutputPart(int map, int attempt, long start, long length, long offset, int bytes)
      implements KryoMessage {}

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
