package dev.troupe.mapreduce.task.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Outline;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/**
 * Takes the files out of a job's input whose folders fail its filter. A file's own column wins over
 * its folder's, so the footer or header of each such file is read. JSON has none, and stays.
 */
@InternalApi
public final class FolderSkipping {

  /** More files would take too long. The tasks of the others still skip Parquet's row groups. */
  private static final int MOST_FILES = 20_000;

  /** Such a file is read with one request. */
  private static final int SHORT_FILE = 64 << 10;

  /** Several footers are in memory at once. */
  private static final int LONGEST_FOOTER = 4 << 20;

  /** Reads from a file system. */
  @InternalApi
  public interface Source {
    /** The bytes of the split; none if they can never be read, which the file's task reports. */
    CompletionStage<byte[]> read(Split bytes);
  }

  private final JobSpec job;
  private final Source source;

  private FolderSkipping(JobSpec job, Source source) {
    this.job = job;
    this.source = source;
  }

  /** The listing without the files that can have no matching row. */
  public static CompletionStage<InputListing> apply(
      JobSpec job, InputListing listing, Source source) {
    InputFilter filter = InputFilter.of(job);
    if (filter.terms().isEmpty()) {
      return completedFuture(listing);
    }
    List<Split> excluded =
        listing.files().stream()
            .filter(file -> file.kind() == FileTree.Kind.PLAIN && file.length() > 0)
            .filter(file -> filter.excludesFolder(file.path()))
            .sorted(Comparator.comparingLong(FileTree.Entry::length).reversed())
            .limit(MOST_FILES)
            .map(file -> FileList.whole(file.path(), file.length()).withFileId(file.fileId()))
            .toList();
    FolderSkipping files = new FolderSkipping(job, source);
    return Batches.flatMap(
            excluded,
            file ->
                files
                    .outline(file)
                    .thenApply(
                        found ->
                            found.stream()
                                .map(outline -> ColumnNames.of(outline.columns()))
                                .filter(own -> filter.skipsFile(file.path(), own))
                                .map(own -> file.path())
                                .toList()))
        .thenApply(paths -> listing.without(Set.copyOf(paths)));
  }

  private CompletionStage<Optional<Outline>> outline(Split file) {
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
            : source.read(Outlines.beginning(file)))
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
    return source.read(
        new Split(file.path(), range.start(), range.end(), file.fileLength(), file.fileId()));
  }
}
