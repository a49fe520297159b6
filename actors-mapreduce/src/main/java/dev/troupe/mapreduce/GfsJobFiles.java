package dev.troupe.mapreduce;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.input.Inputs;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.FileIO;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Jobs read from GFS and write to it. */
public final class GfsJobFiles implements JobFiles {

  /** A file is read so far beyond a split at first: longer than most records are. */
  private static final long BEYOND = 4 << 10;

  private static final int PIECE = 256 << 10;

  /** How many files the master is asked about at once. */
  private static final int AT_ONCE = 16;

  private static final Set<Refusal> LASTING =
      EnumSet.of(
          Refusal.NOT_FOUND,
          Refusal.ALREADY_EXISTS,
          Refusal.NOT_A_FOLDER,
          Refusal.IS_A_FOLDER,
          Refusal.NOT_EMPTY,
          Refusal.BAD_REQUEST);

  private final Gfs gfs;
  private final ActorSystem<?> system;

  public GfsJobFiles(Gfs gfs, ActorSystem<?> system) {
    this.gfs = gfs;
    this.system = system;
  }

  // ---- what there is

  @Override
  public CompletionStage<List<InputFile>> inputs(List<String> paths) {
    return said(
        Source.from(paths)
            .mapAsync(1, this::filesAt)
            .mapConcat(files -> files)
            .mapAsync(AT_ONCE, this::input)
            .runWith(Sink.seq(), system));
  }

  private CompletionStage<List<FileStatus>> filesAt(String path) {
    return gfs.list(path)
        .thenApply(files -> files.stream().filter(file -> file.kind() != FileKind.FOLDER).toList());
  }

  /** The master does not know how long the last chunk of a file of records is. */
  private CompletionStage<InputFile> input(FileStatus file) {
    if (file.kind() == FileKind.PLAIN) {
      return CompletableFuture.completedFuture(
          new InputFile(file.path(), file.length(), file.chunkSize()));
    }
    return gfs.locations(file.path())
        .thenApply(
            chunks -> {
              long length = chunks.stream().mapToLong(FileChunk::length).sum();
              return new InputFile(file.path(), length, file.chunkSize());
            });
  }

  @Override
  public CompletionStage<Map<String, List<FileChunk>>> chunks(Collection<String> paths) {
    return said(
        Source.from(paths)
            .mapAsync(AT_ONCE, path -> gfs.locations(path).thenApply(all -> Pair.create(path, all)))
            .runFold(
                (Map<String, List<FileChunk>>) new TreeMap<String, List<FileChunk>>(),
                (all, file) -> {
                  all.put(file.first(), file.second());
                  return all;
                },
                system));
  }

  @Override
  public CompletionStage<Boolean> exists(String path) {
    return said(orIfMissing(gfs.stat(path).thenApply(file -> true), () -> false));
  }

  @Override
  public CompletionStage<List<String>> names(String folder) {
    return said(
        orIfMissing(
            gfs.list(folder)
                .thenApply(
                    files ->
                        files.stream()
                            .map(file -> file.path().substring(file.path().lastIndexOf('/') + 1))
                            .toList()),
            List::of));
  }

  // ---- bytes

  @Override
  public CompletionStage<byte[]> head(String path, int bytes) {
    return said(
        gfs.read(path, 0, bytes)
            .runFold(ByteString.emptyByteString(), ByteString::concat, system)
            .thenApply(ByteString::toArray));
  }

  @Override
  public CompletionStage<Done> fetch(
      JobSpec job, Split split, byte[] head, Path to, LongConsumer progress) {
    AtomicLong come = new AtomicLong();
    return toFile(
        (job.input() == InputKind.RECORDS ? records(split) : cut(job, split, head))
            .map(
                bytes -> {
                  progress.accept(come.addAndGet(bytes.size()));
                  return bytes;
                }),
        to);
  }

  /** The record that begins last may reach far beyond the split; mostly it does not. */
  private Source<ByteString, NotUsed> cut(JobSpec job, Split split, byte[] head) {
    SplitCut cut = Inputs.cut(job, split, head);
    if (cut.isComplete()) {
      return Source.empty();
    }
    long beyond = Math.min(split.fileLength(), split.end() + BEYOND);
    return gfs.read(split.path(), cut.from(), beyond - cut.from())
        .concatLazy(
            Source.lazySource(() -> gfs.read(split.path(), beyond, split.fileLength() - beyond)))
        .takeWhile(bytes -> !cut.isComplete())
        .map(
            bytes -> {
              byte[] array = bytes.toArrayUnsafe();
              return bytes.take(cut.take(array, 0, array.length));
            })
        .takeWhile(bytes -> !cut.isComplete(), true);
  }

  /** Each with its length before it; no record is in two chunks. */
  private Source<ByteString, NotUsed> records(Split split) {
    return Source.completionStage(gfs.stat(split.path()))
        .flatMapConcat(
            file ->
                Source.range(
                    (int) (split.start() / file.chunkSize()),
                    (int) ((split.end() - 1) / file.chunkSize())))
        .flatMapConcat(chunk -> gfs.records(split.path(), chunk))
        .map(
            record ->
                ByteString.fromArrayUnsafe(
                        ByteBuffer.allocate(Integer.BYTES).putInt(record.size()).array())
                    .concat(record));
  }

  @Override
  public CompletionStage<Done> fetch(String path, Path to) {
    return toFile(gfs.read(path), to);
  }

  private CompletionStage<Done> toFile(Source<ByteString, NotUsed> bytes, Path to) {
    return said(bytes.runWith(FileIO.toPath(to), system).thenApply(result -> Done.getInstance()));
  }

  @Override
  public CompletionStage<Done> save(Path from, String path, LongConsumer progress) {
    AtomicLong gone = new AtomicLong();
    return said(
        FileIO.fromPath(from, PIECE)
            .map(
                bytes -> {
                  progress.accept(gone.addAndGet(bytes.size()));
                  return bytes;
                })
            .toMat(gfs.write(path, WriteOptions.replace()), Keep.right())
            .run(system)
            .thenApply(file -> Done.getInstance()));
  }

  // ---- names

  @Override
  public CompletionStage<Done> move(String from, String to, boolean overwrite) {
    CompletionStage<Done> moved =
        gfs.mkdirs(to.substring(0, Math.max(1, to.lastIndexOf('/'))))
            .thenCompose(done -> gfs.rename(from, to, overwrite));
    return said(
        moved
            .handle(
                (done, failure) ->
                    failure == null || !isMissing(failure) ? moved : doneBefore(from, to))
            .thenCompose(result -> result));
  }

  private CompletionStage<Done> doneBefore(String from, String to) {
    return gfs.stat(to)
        .thenCombine(
            exists(from),
            (file, left) -> {
              if (left) {
                throw new GfsException(Refusal.NOT_YET, from, "came back while it was moved");
              }
              return Done.getInstance();
            });
  }

  @Override
  public CompletionStage<Done> makeFolder(String path) {
    return said(gfs.mkdirs(path).thenApply(made -> Done.getInstance()));
  }

  @Override
  public CompletionStage<Done> delete(String path) {
    return said(orIfMissing(gfs.delete(path, true), Done::getInstance));
  }

  // ---- failures

  private static boolean isMissing(Throwable failure) {
    return cause(failure) instanceof GfsException refused && refused.why() == Refusal.NOT_FOUND;
  }

  private static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException ? failure.getCause() : failure;
  }

  private static <T> CompletionStage<T> orIfMissing(CompletionStage<T> stage, Supplier<T> value) {
    return stage.exceptionally(
        failure -> {
          if (isMissing(failure)) {
            return value.get();
          }
          throw new CompletionException(cause(failure));
        });
  }

  /** Every failure as the one that is promised. */
  private static <T> CompletionStage<T> said(CompletionStage<T> stage) {
    return stage.exceptionally(
        failure -> {
          Throwable cause = cause(failure);
          if (cause instanceof JobFilesException known) {
            throw known;
          }
          boolean lasting =
              cause instanceof GfsException refused
                  && (LASTING.contains(refused.why()) || refused.isChunkLost());
          String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
          throw new JobFilesException(lasting, text, cause);
        });
  }
}
