package dev.troupe.mapreduce.task.input;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads the {@link Outline} of a file in another file system, with few requests. */
public record OutlineReader(JobSpec job, Function<Split, CompletionStage<byte[]>> source) {

  /** Such a file is read with one request. */
  private static final int SHORT_FILE = 64 << 10;

  /** Several footers are in memory at once. */
  private static final int LONGEST_FOOTER = 4 << 20;

  /** Empty if the file has none, or is damaged. */
  public CompletionStage<Optional<Outline>> of(FileTree.Entry entry) {
    Split file = entry.range(0, entry.length());
    Range first = new Range(0, file.length() <= SHORT_FILE ? file.length() : PackedFormat.HEAD);
    return read(file, first)
        .thenCompose(
            bytes ->
                bytes.length < first.length()
                    ? completedFuture(Optional.empty())
                    : outline(file, first, bytes));
  }

  private CompletionStage<Optional<Outline>> outline(Split file, Range first, byte[] bytes) {
    byte[] head = Arrays.copyOf(bytes, Math.min(bytes.length, PackedFormat.HEAD));
    Optional<RangeCut> cut = TableInput.ranges(job, Outlines.end(file), head);
    if (cut.isPresent()) {
      cut.get().show(first, bytes);
      return outline(file, cut.get());
    }
    return (first.end() == file.end()
            ? completedFuture(bytes)
            : source.apply(Outlines.beginning(file)))
        .thenApply(beginning -> Outlines.ofText(job, file, beginning));
  }

  private CompletionStage<Optional<Outline>> outline(Split file, RangeCut cut) {
    BinaryFormat.Needs needs;
    try {
      needs = cut.next();
    } catch (InvalidJobException damaged) {
      return completedFuture(Optional.empty());
    }
    if (needs.complete()) {
      return completedFuture(Outlines.ofBinary(cut.format(), cut, file));
    }
    Range range = needs.ranges().get(0);
    if (range.length() > LONGEST_FOOTER) {
      return completedFuture(Optional.empty());
    }
    return read(file, range)
        .thenCompose(
            bytes -> {
              if (bytes.length < range.length()) {
                return completedFuture(Optional.empty());
              }
              cut.show(range, bytes);
              return outline(file, cut);
            });
  }

  private CompletionStage<byte[]> read(Split file, Range range) {
    return source.apply(
        new Split(file.path(), range.start(), range.end(), file.fileLength(), file.fileId()));
  }
}
