package dev.troupe.app.mapreduce;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.storage.JobPaths;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A job or a chain as users see it: with those of its steps that the registry remembers. */
public record JobEntry(JobStatus job, List<JobStatus> steps) {

  /** Puts the steps in the registry's list below their chains. */
  public static List<JobEntry> all(List<JobStatus> listed) {
    Set<String> ids = listed.stream().map(JobStatus::job).collect(Collectors.toSet());
    Map<Optional<String>, List<JobStatus>> byChain =
        listed.stream()
            .collect(
                Collectors.groupingBy(job -> ChainJob.chainOf(job.job()).filter(ids::contains)));
    return byChain.getOrDefault(Optional.empty(), List.of()).stream()
        .map(job -> of(job, byChain.getOrDefault(Optional.of(job.job()), List.of())))
        .toList();
  }

  /** Takes the job's steps from the registry's list. */
  public static JobEntry of(JobStatus job, List<JobStatus> listed) {
    return new JobEntry(
        job,
        listed.stream()
            .filter(step -> ChainJob.chainOf(step.job()).equals(Optional.of(job.job())))
            .sorted(Comparator.comparingInt(step -> ChainJob.stepNumber(step.job())))
            .toList());
  }

  /** Empty for a step and for a trial, whose folders go when their command ends. */
  public static Optional<String> output(JobStatus job) {
    return Optional.of(job.outputFolder()).filter(path -> !path.startsWith(JobPaths.ROOT + "/"));
  }
}
