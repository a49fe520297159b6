package dev.troupe.mapreduce.registry;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.JobKey;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.key.DoneJob;
import dev.troupe.mapreduce.key.InputDigest;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Looks at the input of work with a key, and at the result of the job that has done it before. */
final class KeyedPlan {
  /** The plan of work whose result is still there. */
  static final JobPlan STANDS = new JobPlan(null, List.of(), "");

  private KeyedPlan() {}

  /**
   * The whole plan.
   *
   * @param spec without inputs if it only asks for the work of its key
   * @param rest plans the work, if it is to run
   */
  static CompletionStage<JobPlan> of(
      String job,
      JobSpec spec,
      Optional<DoneJob> done,
      JobFiles files,
      Function<JobSpec, CompletionStage<JobPlan>> rest) {
    String asked = spec.parameters().get(DoneJob.INPUTS);
    List<String> inputs =
        spec.inputs().isEmpty() && asked != null ? List.of(asked.split("\0", -1)) : spec.inputs();
    TableWrite write =
        new TableWrite(
            done.map(it -> it.status().outputFolder()).orElse(spec.outputFolder()),
            JobPaths.folder(job),
            inputs,
            spec.parameters(),
            Optional.empty());
    return InputDigest.of(files, write)
        .thenApply(digest -> write.with(Map.of(InputDigest.PARAMETER, digest.toString())))
        .thenCompose(
            known ->
                (done.isEmpty() ? completedStage(false) : done.get().standsFor(files, known))
                    .thenCompose(
                        stands -> {
                          if (stands) {
                            return completedStage(STANDS);
                          }
                          return spec.inputs().isEmpty()
                              ? JobPlan.refused(JobKey.UNUSED)
                              : rest.apply(spec.withParameters(known.parameters()));
                        }))
        .exceptionallyCompose(JobPlan::refusedIfInvalid);
  }
}
