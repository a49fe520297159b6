package dev.troupe.mapreduce.registry;

import static dev.troupe.mapreduce.storage.JobFilesException.orIfLasting;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.filter.FolderSkipping;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The map tasks of one mapper.
 *
 * @param tasks for each a single split, or several whole files
 */
record InputPlan(LoggedInput input, List<List<Split>> tasks, List<CsvCuts> cuts) {

  InputListing listing() {
    return input.listing();
  }

  /**
   * Lists the input, and divides it into at most a few more tasks than {@code max}.
   *
   * @param mayCut whether all workers know {@link CsvCuts}
   */
  static CompletionStage<InputPlan> of(
      JobSpec spec, JobFiles files, int slots, int max, boolean mayCut) {
    return LoggedInput.of(LogSource.of(files), spec)
        .thenCompose(input -> FolderSkipping.apply(spec, input, bytes -> orNone(files.read(bytes))))
        .thenCompose(
            input -> {
              boolean share = FileList.isAllowed(spec) && files.knowsLists();
              SplitPlan plan =
                  new SplitPlan(spec, input.listing().files(), Math.max(1, slots), share);
              return plan.packed(path -> orNone(files.head(path, PackedFormat.HEAD)))
                  .thenCompose(
                      packed ->
                          (mayCut
                                  ? plan.cuts(packed, range -> orNone(files.read(range)))
                                  : completedFuture(List.<CsvCuts>of()))
                              .thenApply(
                                  cuts ->
                                      new InputPlan(input, plan.tasks(packed, cuts, max), cuts)));
            });
  }

  /** The job with its cuts, and a side file in the folder for each input that has a table's log. */
  static CompletionStage<JobSpec> withFindings(
      JobSpec spec, List<InputPlan> inputs, JobFiles files, String folder) {
    Map<String, String> parameters = new TreeMap<>(spec.parameters());
    CompletionStage<Done> written = completedFuture(Done.getInstance());
    for (int i = 0; i < inputs.size(); i++) {
      String prefix =
          spec.mapper().equals(MapperInputs.SEVERAL) ? MapperInputs.parameter(i, "") : "";
      CsvCuts.parameters(inputs.get(i).cuts())
          .forEach((own, value) -> parameters.put(prefix + own, value));
      if (!inputs.get(i).input().logged().isEmpty()) {
        byte[] bytes = LoggedFiles.bytes(inputs.get(i).input().logged());
        // Named after its content, as a job may be planned twice.
        String name = ".logged-" + i + "-" + UUID.nameUUIDFromBytes(bytes);
        parameters.put(SideFiles.PREFIX + name, folder + "/" + name);
        parameters.put(prefix + LoggedFiles.PARAMETER, name);
        LoggedFiles.parameters(inputs.get(i).input().logged())
            .forEach((own, value) -> parameters.put(prefix + own, value));
        written = written.thenCompose(before -> files.write(folder + "/" + name, bytes));
      }
    }
    return written.thenApply(all -> spec.withParameters(parameters));
  }

  /** A file that cannot be read, such as one with a lost chunk, is left to its task. */
  private static CompletionStage<byte[]> orNone(CompletionStage<byte[]> read) {
    return orIfLasting(read, new byte[0]);
  }
}
