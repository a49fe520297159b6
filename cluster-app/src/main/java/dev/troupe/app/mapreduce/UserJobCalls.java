package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.task.TaskId;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;

/** The calls about jobs that a node makes for a login. None of them waits for a job. */
interface UserJobCalls {

  /** The name in the ids of the user's jobs; "" for an administrator. */
  CompletionStage<String> owner();

  CompletionStage<JobStatus> submit(String job, JobSpec spec);

  CompletionStage<JobStatus> status(String job);

  CompletionStage<JobStatus> kill(String job);

  CompletionStage<JobStatus> forCommand(String chain, DriverCall call);

  CompletionStage<List<JobStatus>> list();

  /** Takes one task, or none for all. */
  CompletionStage<TaskLogs.Listing> logs(String job, List<TaskId> task);

  CompletionStage<ByteString> readLog(TaskLog log, long offset, int max);
}
