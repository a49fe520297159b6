package dev.troupe.mapreduce.task.files;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Divides a job's files among map tasks (§3.1, step 1; §3.5). Only neighbours share a task, so a
 * key's values arrive in the same order however the files are divided.
 */
public final class SplitPlan {

  /** A job with this parameter gets the same tasks on every cluster. */
  public static final String FIXED = "job.stage.fixed-splits";

  /** A job with this parameter gives the small files of a folder to as few tasks as it can. */
  public static final String BY_FOLDER = "job.convert.by-folder";

  private static final int FIXED_SLOTS = 16;

  /** A task's own cost, in bytes of input. Less is not worth a task just to fill a slot. */
  private static final long MIN_SPLIT = 4 << 20;

  /** A rest of this share of a split goes with the last one, so it needs no further round. */
  private static final double SMALL_REST = 0.05;

  /** A larger file gains more from a task on a node that holds it. */
  private static final long LARGEST_SHARED_FILE = 16 << 20;

  private static final long MAX_SHARED_BYTES = 256 << 20;
  private static final int MAX_SHARED_FILES = 4_000;

  /**
   * A table's upkeep gives a task so many small files whatever their folders, since writers spread
   * one partition over folders with other escapes, or with random names.
   */
  private static final int MIN_REWRITTEN = 256;

  /** So few small files get a task each. */
  private static final int FEW = 16;

  /** The first bytes of more files would take too long; their tasks see what they are. */
  private static final int MAX_HEADS = 2_000;

  private final JobSpec job;
  private final List<Entry> files;
  private final int slots;
  private final long splitBytes;
  private final int filesPerTask;
  private final boolean byFolder;

  /**
   * Makes the plan.
   *
   * @param ofCluster how many tasks can run at once
   * @param mayShare whether all workers and the file system know {@link FileList}s
   */
  public SplitPlan(JobSpec job, List<Entry> files, int ofCluster, boolean mayShare) {
    this.job = job;
    this.files = files;
    slots = job.parameters().containsKey(FIXED) ? FIXED_SLOTS : ofCluster;
    byFolder = mayShare && job.parameters().containsKey(BY_FOLDER);
    splitBytes =
        job.splitBytes() > 0 ? job.splitBytes() : fillingSlots(files, byFolder ? 1 : slots);
    long small = files.stream().filter(this::isSmall).count();
    int min = byFolder && job.parameters().containsKey(LoggedInput.ONLY_FILES) ? MIN_REWRITTEN : 1;
    // Rounds through the coordinator would take longer than the work on so few bytes.
    boolean isSmallStage =
        (job.input() == InputKind.PAIRS || job.parameters().containsKey(PipelineStage.SMALL_UP_TO))
            && job.parameters().containsKey(PipelineStage.BLOCKS)
            && files.stream().mapToLong(Entry::length).sum() <= MIN_SPLIT / 4;
    filesPerTask =
        mayShare && isSmallStage
            ? MAX_SHARED_FILES
            : mayShare && small > FEW
                ? (int) Math.min(MAX_SHARED_FILES, Math.max(min, (small + slots - 1) / slots))
                : min;
  }

  /**
   * A chunk, or a half, a quarter and so on of it, so that no split lies in two chunks. Of these it
   * takes the size with which the busiest slot ends first.
   */
  private static long fillingSlots(List<Entry> files, int slots) {
    double perSlot = files.stream().mapToDouble(Entry::length).sum() / slots;
    long best = files.stream().mapToLong(Entry::chunkBytes).max().orElse(1);
    for (long size = best / 2; slots > 1 && size >= MIN_SPLIT; size /= 2) {
      if (busiestSlot(perSlot, size) < busiestSlot(perSlot, best)) {
        best = size;
      }
    }
    return best;
  }

  private static double busiestSlot(double perSlot, long size) {
    return Math.max(1, Math.ceil(perSlot / size - SMALL_REST)) * (size + MIN_SPLIT);
  }

  private boolean isSmall(Entry file) {
    return file.kind() == FileTree.Kind.PLAIN
        && job.input() != InputKind.RECORDS
        && file.length() <= Math.min(LARGEST_SHARED_FILE, splitBytes / 4)
        && !splits(file).isEmpty();
  }

  private boolean isFull(List<Split> task, Entry next) {
    boolean sameFolder =
        byFolder && folder(task.get(task.size() - 1).path()).equals(folder(next.path()));
    return task.size() >= (sameFolder ? MAX_SHARED_FILES : filesPerTask);
  }

  private static String folder(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  private List<Split> splits(Entry file) {
    if (file.kind() == FileTree.Kind.RECORDS) {
      return Inputs.splitsOfRecords(job, file.path(), file.length(), file.chunkBytes());
    }
    boolean byChunks = job.input() == InputKind.RECORDS;
    long size = byChunks ? file.chunkBytes() : Math.min(file.chunkBytes(), splitBytes);
    return Inputs.splits(job, file.path(), file.length(), size);
  }

  /**
   * The paths of the packed ones among the largest files that share no task. Fails with an {@link
   * InvalidJobException} if the job cannot read one.
   *
   * @param heads gives the first {@code PackedFormat.HEAD} bytes of a file
   */
  public CompletionStage<Set<String>> packed(Function<String, CompletionStage<byte[]>> heads) {
    List<String> paths =
        files.stream()
            .filter(file -> Packing.applies(job) && file.kind() == FileTree.Kind.PLAIN)
            .filter(
                file -> file.length() > 0 && ((filesPerTask == 1 && !byFolder) || !isSmall(file)))
            .sorted(Comparator.comparingLong(Entry::length).reversed())
            .limit(MAX_HEADS)
            .map(Entry::path)
            .toList();
    return Batches.flatMap(paths, path -> heads.apply(path).thenApply(head -> ifPacked(path, head)))
        .thenApply(Set::copyOf);
  }

  private List<String> ifPacked(String path, byte[] head) {
    Packing.refusal(job, path, head)
        .ifPresent(
            why -> {
              throw new InvalidJobException(why);
            });
    boolean wholeTable =
        InputKinds.of(job) == InputKind.TABLE && InputKinds.readsFromStart(job, head);
    return wholeTable || Packing.isPacked(job, head) ? List.of(path) : List.of();
  }

  /**
   * Divides the files of CSV that would else keep their task busy for longer than the others.
   *
   * @param whole as {@link #packed} has found them
   * @param read gives the bytes of a range; none if they cannot be read
   */
  public CompletionStage<List<CsvCuts>> cuts(
      Set<String> whole, Function<Split, CompletionStage<byte[]>> read) {
    // Each task of a job that only maps writes a file, and those must not follow the cluster's
    // size.
    boolean byChunks =
        job.isMapOnly() && job.splitBytes() == 0 && !job.parameters().containsKey(FIXED);
    int among = byChunks ? FIXED_SLOTS : slots;
    long size = byChunks ? fillingSlots(files, 1) : splitBytes;
    double perSlot = files.stream().mapToDouble(Entry::length).sum() / among;
    double min =
        job.splitBytes() > 0
            ? 0
            : among == 1 || byFolder ? Double.MAX_VALUE : Math.max(2.0 * MIN_SPLIT, perSlot / 2);
    return new CsvDivision(job, size, read)
        .of(
            files.stream()
                .filter(file -> file.kind() == FileTree.Kind.PLAIN)
                .filter(file -> file.length() > min && file.length() > size)
                .filter(file -> whole.contains(file.path()) || InputKinds.of(job) == InputKind.CSV)
                .map(file -> FileList.whole(file.path(), file.length()).withFileId(file.fileId()))
                .toList());
  }

  /**
   * For each task one split, or several whole files.
   *
   * @param packed paths of files that cannot be split
   * @param cuts of those that can all the same; the job needs their parameters
   * @param max it stops soon after there are more tasks than this
   */
  public List<List<Split>> tasks(Set<String> packed, List<CsvCuts> cuts, long max) {
    Map<Split, List<Split>> divided = new HashMap<>();
    cuts.forEach(ofFile -> divided.put(ofFile.file(), ofFile.splits()));
    List<List<Split>> tasks = new ArrayList<>();
    List<Split> shared = null;
    long sharedBytes = 0;
    for (Entry file : files) {
      TableInput.checkStep(job, file.path());
      if (file.length() == 0) {
        TableInput.checkMark(job, file.path(), new byte[0]); // no task would see it
      }
      Split whole = FileList.whole(file.path(), file.length()).withFileId(file.fileId());
      if (isSmall(file)) {
        sharedBytes += file.length();
        if (shared == null
            || isFull(shared, file)
            || sharedBytes > Math.min(MAX_SHARED_BYTES, splitBytes)) {
          shared = new ArrayList<>();
          sharedBytes = file.length();
          tasks.add(shared);
        }
        shared.add(whole);
      } else {
        List<Split> splits =
            divided.getOrDefault(
                whole, packed.contains(file.path()) ? List.of(whole) : splits(file));
        for (int i = 0; i < splits.size() && tasks.size() <= max; i++) {
          tasks.add(List.of(splits.get(i).withFileId(file.fileId())));
          shared = null;
        }
      }
    }
    return tasks;
  }
}
