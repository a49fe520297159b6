package dev.troupe.mapreduce.cluster;

import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Submits jobs of the application's own classes, and reads what they have written. */
record ApplicationJobs(ActorSystem<?> system, Gfs gfs, MapReduceClient client)
    implements JobSubmission.Registry {

  CompletionStage<JobStatus> submit(
      Job job, List<String> inputs, String outputFolder, Map<String, String> parameters) {
    return CompletableFuture.supplyAsync(
            () -> submission().prepare(job, inputs, outputFolder, parameters, spec -> spec),
            system.dispatchers().lookup(DispatcherSelector.blocking()))
        .thenCompose(ready -> client.submit(ready.id(), ready.spec()));
  }

  @Override
  public CompletionStage<JobStatus> submit(String job, JobSpec spec) {
    return client.submit(job, spec);
  }

  @Override
  public CompletionStage<JobStatus> kill(String job) {
    return client.kill(job);
  }

  @Override
  public CompletionStage<JobStatus> whenEnded(String job) {
    return client.whenEnded(job);
  }

  JobSubmission submission() {
    return new JobSubmission(
        new GfsJobFiles(gfs, system),
        this,
        JobLoader.of(system.dynamicAccess().classLoader()),
        JobAttachments.NONE);
  }

  CompletionStage<List<String>> outputLines(JobStatus ended) {
    if (ended.phase() != JobPhase.DONE) {
      String why = ended.phase().isLast() ? " has failed: " + ended.error() : " has not ended";
      return CompletableFuture.failedFuture(new IllegalStateException(ended.job() + why));
    }
    return Source.completionStage(gfs.list(ended.outputFolder()))
        .mapConcat(files -> files)
        .mapAsync(
            1,
            file ->
                gfs.read(file.path())
                    .runFold(ByteString.emptyByteString(), ByteString::concat, system)
                    .thenApply(bytes -> Pair.create(file.path(), bytes)))
        .map(
            file ->
                new String(
                    OutputPacking.content(file.first(), file.second().toArray()),
                    StandardCharsets.UTF_8))
        .mapConcat(text -> text.lines().toList())
        .runWith(Sink.seq(), system);
  }
}
