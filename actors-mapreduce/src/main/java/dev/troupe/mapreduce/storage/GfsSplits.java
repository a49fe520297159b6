package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Reads a split's file as it was when its job was accepted. GFS never changes the bytes that a file
 * id has, and only adds to them, so an id and a length stand for one content.
 */
public record GfsSplits(Gfs gfs) {

  /** A file is read so far beyond a split at first: longer than most records are. */
  private static final long BEYOND = 4 << 10;

  /** The file as it is now, which may be longer. */
  public CompletionStage<FileStatus> stat(Split split) {
    return split.fileId() == 0
        ? gfs.stat(split.path())
        : gfs.statById(split.path(), split.fileId())
            .exceptionallyCompose(
                failure -> CompletableFuture.failedStage(explained(split, failure)));
  }

  public Source<ByteString, NotUsed> read(Split split, long offset, long length) {
    if (split.fileId() == 0) {
      return gfs.read(split.path(), offset, length);
    }
    return from(
        split, file -> gfs.read(file, offset, Math.min(length, split.fileLength() - offset)));
  }

  /** What the cut takes from this offset on. */
  public Source<ByteString, NotUsed> taken(Split split, SplitCut cut, long from) {
    long beyond = Math.min(split.fileLength(), split.end() + BEYOND);
    return read(split, from, beyond - from)
        .concatLazy(Source.lazySource(() -> read(split, beyond, split.fileLength() - beyond)))
        .takeWhile(bytes -> !cut.isComplete())
        .map(
            bytes -> {
              byte[] array = bytes.toArrayUnsafe();
              return bytes.take(cut.take(array, 0, array.length));
            })
        .takeWhile(bytes -> !cut.isComplete(), true);
  }

  /** The ranges that the cut chooses, as a task's input has them. */
  public Source<ByteString, NotUsed> ranges(Split split, RangeCut cut) {
    return from(split, file -> chosen(file, cut).flatMapConcat(ranges -> copied(file, ranges)));
  }

  /** Each range behind its header. */
  Source<ByteString, NotUsed> copied(FileStatus file, List<RandomInput.Range> ranges) {
    return Source.from(ranges)
        .flatMapConcat(
            range ->
                gfs.read(file, range.start(), range.length())
                    .prepend(Source.single(ByteString.fromArrayUnsafe(RangeCut.header(range)))));
  }

  /** Shows the cut what it asks for, and then has one element: the ranges that it has chosen. */
  Source<List<RandomInput.Range>, NotUsed> chosen(FileStatus file, RangeCut cut) {
    BinaryFormat.Needs needs = cut.next();
    if (needs.complete()) {
      return Source.single(needs.ranges());
    }
    RandomInput.Range range = needs.ranges().get(0);
    return gfs.read(file, range.start(), range.length())
        .fold(ByteString.emptyByteString(), ByteString::concat)
        .flatMapConcat(
            bytes -> {
              cut.show(range, bytes.toArrayUnsafe());
              return chosen(file, cut);
            });
  }

  public Source<ByteString, NotUsed> records(Split split, int chunk) {
    return split.fileId() == 0
        ? gfs.records(split.path(), chunk)
        : from(split, file -> gfs.records(file, chunk, split.fileLength()));
  }

  private Source<ByteString, NotUsed> from(
      Split split, Function<FileStatus, Source<ByteString, NotUsed>> read) {
    return Source.completionStage(stat(split))
        .flatMapConcat(read::apply)
        .mapError(RuntimeException.class, failure -> explained(split, failure));
  }

  private static Throwable explained(Split split, Throwable failure) {
    return GfsFailures.isMissing(failure)
        ? new JobFilesException(
            true,
            split.path()
                + " was replaced, truncated or deleted after the job was accepted; run the job again, or on a copy that `gfs snapshot` makes",
            failure)
        : failure;
  }
}
