package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.ReplicaRange;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.input.TableRanges;
import dev.troupe.mapreduce.task.output.OutputRing;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.LoggerFactory;

/**
 * The shorter ways between GFS and a task. If one does not apply or fails, the caller copies the
 * whole file through {@link JobFiles}, which names what is wrong.
 */
public record ShortCircuit(Gfs gfs, ActorSystem<?> system, LocalDisk disk) {

  /** The answer of {@link #fetchRest} if the task is to get a copy. */
  public static final CompletionStage<Optional<Path>> NOT_TAKEN =
      CompletableFuture.completedStage(Optional.empty());

  /**
   * Makes an input in the folder, of only those bytes that the task cannot read from this node's
   * replicas; empty if it does not.
   *
   * @param onPiece runs now and then while a long rest is copied
   */
  public CompletionStage<Optional<Path>> fetchRest(
      JobSpec job, Split split, byte[] head, Path folder, Runnable onPiece) {
    if (split.length() <= GfsLimits.PIECE
        || FileList.isList(split)
        || !InputKinds.readsStreams(job)
        || !InputParameters.readsOwnReplica(new Parameters(job.parameters()))) {
      return NOT_TAKEN;
    }
    return new GfsSplits(gfs)
        .stat(split)
        .thenCompose(
            file -> {
              if (file.kind() != FileKind.PLAIN || file.length() != split.fileLength()) {
                return NOT_TAKEN;
              }
              Optional<RangeCut> ranges = TableInput.ranges(job, split, head);
              return ranges.isPresent()
                  ? fetchRanges(
                      file, split, ranges.get(), folder.resolve(TableRanges.INPUT), onPiece)
                  : fetchEnds(
                      file,
                      split,
                      Inputs.cut(job, split, head),
                      folder.resolve(ReplicaRange.INPUT));
            })
        .exceptionally(failure -> notTaken(split.path(), failure));
  }

  /** It asks for the split's own chunk first, so that a node without it reads the footer once. */
  private CompletionStage<Optional<Path>> fetchRanges(
      FileStatus file, Split split, RangeCut cut, Path input, Runnable onPiece) {
    GfsSplits splits = new GfsSplits(gfs);
    int first = (int) (split.start() / file.chunkSize());
    return gfs.ownReplica(file, first)
        .thenCompose(
            own ->
                own.isEmpty()
                    ? NOT_TAKEN
                    : splits
                        .chosen(file, cut)
                        .runWith(Sink.head(), system)
                        .thenCompose(ranges -> withReplicas(file, ranges, Map.of(first, own.get())))
                        .thenCompose(ranges -> fetchElsewhere(file, ranges, input, onPiece)));
  }

  /** A row group may reach into other chunks, and the footer lies in the last one. */
  private CompletionStage<TableRanges> withReplicas(
      FileStatus file, List<RandomInput.Range> ranges, Map<Integer, LocalReplica> known) {
    List<Integer> others =
        new TableRanges(ranges, file.chunkSize(), known)
            .chunks().stream().filter(chunk -> !known.containsKey(chunk)).toList();
    return Batches.flatMap(
            others,
            chunk ->
                gfs.ownReplica(file, chunk)
                    .thenApply(own -> own.stream().map(one -> Map.entry(chunk, one)).toList()))
        .thenApply(
            found -> {
              Map<Integer, LocalReplica> all = new HashMap<>(known);
              found.forEach(replica -> all.put(replica.getKey(), replica.getValue()));
              return new TableRanges(ranges, file.chunkSize(), all);
            });
  }

  private CompletionStage<Optional<Path>> fetchElsewhere(
      FileStatus file, TableRanges ranges, Path input, Runnable onPiece) {
    var rest =
        new GfsSplits(gfs)
            .copied(file, ranges.elsewhere())
            .map(
                piece -> {
                  onPiece.run();
                  return piece;
                });
    return LocalDisk.write(rest, input, system)
        .thenCompose(done -> disk.run(() -> ranges.addTo(input)))
        .thenApply(done -> Optional.of(input));
  }

  private CompletionStage<Optional<Path>> fetchEnds(
      FileStatus file, Split split, SplitCut cut, Path input) {
    long start = split.start();
    long offset = start % file.chunkSize();
    long end = Math.min(split.end() - 1, start - offset + file.chunkSize());
    // The copy of a long rest would have to report its progress.
    if (split.end() - end > file.chunkSize() / 8 || !cut.skipTo(end)) {
      return NOT_TAKEN;
    }
    int before = (int) (start - cut.from());
    return gfs.ownReplica(file, (int) (start / file.chunkSize()))
        .thenCompose(
            replica -> {
              if (replica.isEmpty()) {
                return NOT_TAKEN;
              }
              ReplicaRange range = new ReplicaRange(before, replica.get(), offset, end - start);
              var rest = new GfsSplits(gfs).taken(split, cut, end);
              return LocalDisk.write(gfs.read(file, cut.from(), before).concat(rest), input, system)
                  .thenCompose(done -> disk.run(() -> range.addTo(input)))
                  .thenApply(done -> Optional.of(input));
            });
  }

  /**
   * Saves a task's output while the task writes it. It gets its path only if the task ends well.
   *
   * @return why the output is lost, unless the task has failed by itself
   */
  public CompletionStage<Optional<Throwable>> saveWhileWritten(
      OutputRing ring, CompletableFuture<ReduceResult> task, String path, Runnable onPiece) {
    // A write that waits for GFS asks for no further piece, and would not notice.
    SharedKillSwitch end = KillSwitches.shared("task");
    var unused =
        task.whenComplete((result, failure) -> Optional.ofNullable(failure).ifPresent(end::abort));
    return new RingReader(ring, task.thenAccept(result -> checkUsed(ring, result)), disk, system)
        .bytes()
        .thenCompose(
            bytes ->
                bytes
                    .via(end.flow())
                    .map(
                        piece -> {
                          onPiece.run();
                          return piece;
                        })
                    .runWith(gfs.write(path, WriteOptions.replace()), system))
        .handle(
            (saved, failure) -> {
              boolean lost = failure != null && !task.isCompletedExceptionally();
              if (failure != null) {
                ring.giveUp(); // on this thread, as a node that stops may have no other left
              }
              return lost ? Optional.of(failure) : Optional.empty();
            });
  }

  /** A ring that the task has not found would pass for an empty output. */
  private static void checkUsed(OutputRing ring, ReduceResult result) {
    if (!result.output().endsWith(ring.path().getFileName())) {
      throw new IllegalStateException("the task has written to " + result.output());
    }
  }

  private static Optional<Path> notTaken(String path, Throwable failure) {
    LoggerFactory.getLogger(ShortCircuit.class).debug("no short circuit for {}", path, failure);
    return Optional.empty();
  }
}
