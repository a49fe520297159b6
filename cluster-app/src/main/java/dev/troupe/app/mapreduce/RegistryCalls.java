package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.cluster.JobSubmission;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The calls of {@link dev.troupe.mapreduce.MapReduceClient} that a command makes. */
interface RegistryCalls extends JobSubmission.Registry {
  CompletionStage<JobStatus> status(String job);

  CompletionStage<List<JobStatus>> list();
}
