package dev.troupe.mapreduce.worker;

import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunMap;
import dev.troupe.mapreduce.protocol.MapReduceMessage.RunReduce;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.storage.OutputCommit;
import dev.troupe.mapreduce.storage.ShortCircuit;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskProgress;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.output.OutputRing;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.net.Failures;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of one attempt: input to the local disk, the job's own code, output to where others can
 * get it. A {@link ShortCircuit} spares most of the first, and begins the last during the second.
 */
final class AttemptWork {

  /** What came out. */
  record Result(SortedMap<String, Long> counters) {}

  private static final Logger LOG = LoggerFactory.getLogger(AttemptWork.class);

  private final AttemptId id;
  private final WorkerSetup setup;
  private final JobFiles files;
  private final LocalDisk disk;
  private final Folder folder;
  private final JobJars jars;
  private final SkippedLists skipped;

  /** Told how much is done, from 0 to 1, on any thread. */
  private final DoubleConsumer progress;

  private final AtomicBoolean stopped = new AtomicBoolean();

  AttemptWork(
      AttemptId id, WorkerSetup setup, Folder folder, JobJars jars, DoubleConsumer progress) {
    this.id = id;
    this.setup = setup;
    this.files = setup.files().forJob(id.job());
    this.disk = new LocalDisk(setup.io());
    this.folder = folder;
    this.jars = jars;
    this.skipped = new SkippedLists(id, files, disk);
    this.progress = progress;
  }

  CompletionStage<Path> begin() {
    return disk.get(() -> folder.begin(id));
  }

  CompletionStage<Result> map(RunMap order) {
    return begin().thenCompose(own -> map(withItsMapper(order), own));
  }

  private RunMap withItsMapper(RunMap order) {
    JobSpec spec = MapperInputs.ofTask(order.spec(), id.task().number());
    return new RunMap(id, spec, order.split(), order.skip(), order.format());
  }

  private CompletionStage<Result> map(RunMap order, Path own) {
    return files
        .head(order.spec(), order.split())
        .thenCompose(head -> fetchAndMap(order, own, head));
  }

  private CompletionStage<Result> fetchAndMap(RunMap order, Path own, byte[] head) {
    return shortCircuit()
        .map(way -> way.fetchRest(order.spec(), order.split(), head, own, () -> fetched(0, 1)))
        .orElse(ShortCircuit.NOT_TAKEN)
        .thenCompose(
            rest ->
                rest.isPresent()
                    ? mapReplica(order, own, head, rest.get())
                    : mapCopy(order, own, head))
        .thenCompose(
            result ->
                order.spec().isMapOnly()
                    ? save(order.spec(), result.output(), result.counters())
                    : keep(result));
  }

  private Optional<ShortCircuit> shortCircuit() {
    return files instanceof GfsJobFiles gfs && setup.runner().allowsShortCircuit()
        ? Optional.of(gfs.shortCircuit(disk))
        : Optional.empty();
  }

  /**
   * A replica that is damaged or gone must not cost an attempt. The copy takes another one, and
   * tells the chunkserver of the damage.
   */
  private CompletionStage<MapResult> mapReplica(RunMap order, Path own, byte[] head, Path rest) {
    Path work = own.resolve("work-on-replica");
    return runMap(order, head, rest, work, now -> progress.accept(part(now)))
        .exceptionallyCompose(
            failure -> {
              Fault fault = fault(failure);
              if (fault.kind() != Fault.Kind.DISK) {
                return CompletableFuture.failedStage(failure);
              }
              LOG.warn("{} begins again with a copy of its input: {}", id, fault.text());
              return disk.run(() -> Folders.delete(work))
                  .thenCompose(done -> mapCopy(order, own, head));
            });
  }

  private CompletionStage<MapResult> mapCopy(RunMap order, Path own, byte[] head) {
    Path input = own.resolve("input");
    Split split = order.split();
    return files
        .fetch(order.spec(), split, head, input, bytes -> fetched(bytes, split.length()))
        .thenCompose(done -> runMap(order, head, input, own.resolve("work"), this::ran));
  }

  private CompletionStage<MapResult> runMap(
      RunMap order, byte[] head, Path input, Path work, Consumer<TaskProgress> ran) {
    return jars.of(id.job(), order.spec())
        .thenCompose(
            job ->
                skipped
                    .withCauses(job.spec(), order.skip())
                    .thenCombine(
                        made(work),
                        (spec, empty) ->
                            new MapTask(
                                id,
                                spec,
                                order.split(),
                                input,
                                head,
                                order.skip(),
                                empty,
                                job.jar())))
        .thenCompose(
            task ->
                skipped.noting(order.spec(), work, orStopped(() -> setup.runner().map(task, ran))))
        .thenCompose(
            result ->
                skipped
                    .keep(order.spec(), work, result.counters())
                    .thenApply(
                        counters -> new MapResult(result.output(), result.lengths(), counters)));
  }

  /**
   * A stopped attempt must not hold its slot for the rest of a large file. The exception ends GFS's
   * stream; another file system may not expect one.
   */
  private void endCopyIfStopped() {
    if (stopped.get() && files instanceof GfsJobFiles) {
      throw new CancellationException("stopped while it copied a file");
    }
  }

  private void fetched(long bytes, long length) {
    endCopyIfStopped();
    progress.accept(half((double) bytes / Math.max(1, length)));
  }

  private CompletionStage<Result> keep(MapResult result) {
    return disk.get(
        () -> {
          folder.keep(id, result);
          return new Result(result.counters());
        });
  }

  CompletionStage<Result> reduce(RunReduce order, Path own, List<Segment> segments) {
    return skipped
        .withCauses(order.spec(), order.skip())
        .thenCompose(spec -> jars.of(id.job(), spec))
        .thenCompose(
            job -> {
              Function<Path, ReduceTask> in =
                  work -> new ReduceTask(id, job.spec(), segments, order.skip(), work, job.jar());
              Supplier<CompletionStage<Result>> byFile =
                  () -> made(own.resolve("work")).thenApply(in).thenCompose(this::reduceToFile);
              return shortCircuit()
                  .filter(way -> TableParameters.folders(job.spec()).isEmpty())
                  .map(way -> reduceToRing(way, in.apply(own.resolve("work-to-ring")), byFile))
                  .orElseGet(byFile);
            });
  }

  private CompletionStage<ReduceResult> runReduce(ReduceTask task) {
    return skipped
        .noting(task.job(), task.folder(), orStopped(() -> setup.runner().reduce(task, this::ran)))
        .thenCompose(
            result ->
                skipped
                    .keep(task.job(), task.folder(), result.counters())
                    .thenApply(
                        counters -> new ReduceResult(result.output(), result.length(), counters)));
  }

  private CompletionStage<Result> reduceToFile(ReduceTask task) {
    return runReduce(task)
        .thenCompose(result -> save(task.job(), result.output(), result.counters()));
  }

  /** A write that fails half way must not cost an attempt: the task runs again, the other way. */
  private CompletionStage<Result> reduceToRing(
      ShortCircuit way, ReduceTask task, Supplier<CompletionStage<Result>> otherwise) {
    OutputRing ring = OutputRing.in(task.folder());
    return made(task.folder())
        .thenCompose(work -> disk.run(ring::create))
        .thenCompose(
            done -> {
              CompletableFuture<ReduceResult> run = runReduce(task).toCompletableFuture();
              return way.saveWhileWritten(ring, run, JobPaths.draft(id), () -> onPiece(run))
                  .thenCompose(
                      lost ->
                          lost.isPresent()
                              ? again(run, lost.get(), task.folder(), otherwise)
                              : run.thenApply(result -> new Result(result.counters())));
            });
  }

  private void onPiece(CompletableFuture<?> run) {
    endCopyIfStopped();
    if (run.isDone()) {
      progress.accept(1);
    }
  }

  private CompletionStage<Result> again(
      CompletionStage<?> first,
      Throwable why,
      Path work,
      Supplier<CompletionStage<Result>> second) {
    boolean hopeless = isGfsFull(why);
    if (!stopped.get() && !hopeless) {
      LOG.warn("{} begins again, as its output was not saved: {}", id, fault(why).text());
    }
    return first
        .handle((result, failure) -> Done.getInstance())
        .thenCompose(ended -> disk.run(() -> Folders.delete(work)))
        .thenCompose(done -> hopeless ? CompletableFuture.failedStage(why) : orStopped(second));
  }

  /** A part of the job's output waits as a draft until the coordinator gives it its name. */
  private CompletionStage<Result> save(JobSpec spec, Path part, SortedMap<String, Long> counters) {
    LongConsumer onPiece =
        bytes -> {
          endCopyIfStopped();
          progress.accept(1);
        };
    return orStopped(
            () -> new OutputCommit(files, id.job(), spec).saveDraft(id, part, disk, onPiece))
        .thenApply(done -> new Result(counters));
  }

  /** The runner's folder must be empty. */
  private CompletionStage<Path> made(Path work) {
    return disk.get(() -> Files.createDirectories(work));
  }

  private void ran(TaskProgress now) {
    progress.accept(0.5 + half(part(now)));
  }

  private static double part(TaskProgress now) {
    return Math.min(1, (double) now.done() / Math.max(1, now.total()));
  }

  private static double half(double part) {
    return Math.min(1, part) / 2;
  }

  private <T> CompletionStage<T> orStopped(Supplier<CompletionStage<T>> run) {
    if (stopped.get()) {
      return CompletableFuture.failedStage(
          new TaskFailure(Fault.of(Fault.Kind.STOPPED, "stopped before it began")));
    }
    return run.get();
  }

  /** The stage of the work fails soon, unless it is done. */
  void stop() {
    stopped.set(true);
    setup.runner().stop(id);
  }

  /** Removes what the attempt has on disk, but for the output that is the task's. */
  CompletionStage<Done> end() {
    return disk.run(() -> folder.end(id));
  }

  /** Removes all that the attempt has made. */
  CompletionStage<Done> drop() {
    files.delete(JobPaths.draft(id));
    return disk.run(() -> folder.drop(id));
  }

  private static boolean isGfsFull(Throwable failure) {
    return failure instanceof GfsException refused
        ? refused.why() == Refusal.NO_ROOM
        : failure != null && isGfsFull(failure.getCause());
  }

  /** Why a stage of this work has failed, as the coordinator is told. */
  static Fault fault(Throwable failure) {
    Throwable cause = Failures.cause(failure);
    if (cause instanceof TaskFailure task) {
      return task.fault();
    }
    if (isGfsFull(cause)) { // another node would write to the same GFS
      return Fault.of(Fault.Kind.BAD_JOB, "no room for the job's output: " + cause.getMessage());
    }
    if (cause instanceof JobFilesException) {
      return Fault.of(
          JobFilesException.isLasting(cause) ? Fault.Kind.BAD_INPUT : Fault.Kind.DISK,
          cause.getMessage());
    }
    if (cause instanceof InvalidJobException) {
      return Fault.of(Fault.Kind.BAD_JOB, cause.getMessage());
    }
    if (cause instanceof UncheckedIOException) {
      return Fault.of(Fault.Kind.DISK, "the worker's disk: " + cause.getCause());
    }
    return Fault.of(Fault.Kind.PROTOCOL, cause.toString());
  }
}
