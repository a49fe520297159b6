package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.Inputs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Cuts local files as GFS would. */
public final class LocalSplits {

  private LocalSplits() {}

  /** The splits of the job's files, as if these had chunks of this size. */
  public static List<Split> of(JobSpec job, long chunkBytes) throws IOException {
    List<Split> splits = new ArrayList<>();
    for (FileTree.Entry file : LocalFiles.input(job).listing().files()) {
      splits.addAll(Inputs.splits(job, file.path(), file.length(), chunkBytes));
    }
    return splits;
  }
}
