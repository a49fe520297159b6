package dev.troupe.mapreduce.task.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.input.OutlineReader;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.ColumnNames;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Takes the files out of a job's input whose folders fail its filter. A file's own column wins over
 * its folder's, so the footer or header of each such file is read. JSON has none, and stays.
 */
public final class FolderSkipping {

  /** More files would take too long. The tasks of the others still skip Parquet's row groups. */
  private static final int MAX_FILES = 20_000;

  /** Reads from a file system. */
  public interface Source {
    /** The bytes of the split; none if they can never be read, which the file's task reports. */
    CompletionStage<byte[]> read(Split bytes);
  }

  private FolderSkipping() {}

  /** The listing without the files that can have no matching row. */
  public static CompletionStage<LoggedInput> apply(JobSpec job, LoggedInput input, Source source) {
    InputListing listing = input.listing();
    InputFilter filter = InputFilter.of(job);
    if (filter.terms().isEmpty()) {
      return completedFuture(input);
    }
    List<FileTree.Entry> excluded =
        listing.files().stream()
            .filter(file -> file.kind() == FileTree.Kind.PLAIN && file.length() > 0)
            .filter(file -> !input.logged().containsKey(file.path()))
            .filter(file -> filter.excludesFolder(file.path()))
            .sorted(Comparator.comparingLong(FileTree.Entry::length).reversed())
            .limit(MAX_FILES)
            .toList();
    OutlineReader files = new OutlineReader(job, source::read);
    return Batches.flatMap(
            excluded,
            file ->
                files
                    .of(file)
                    .thenApply(
                        found ->
                            found.stream()
                                .map(outline -> ColumnNames.of(outline.columns()))
                                .filter(own -> filter.skipsFile(file.path(), own))
                                .map(own -> file.path())
                                .toList()))
        .thenApply(paths -> input.withListing(listing.without(Set.copyOf(paths))));
  }
}
