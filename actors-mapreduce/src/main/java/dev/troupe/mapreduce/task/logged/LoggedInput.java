package dev.troupe.mapreduce.task.logged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.ListingRules;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.InputKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The files that a job's inputs stand for, of a table of Delta Lake those of one version.
 *
 * @param logged those files of the listing that a log has named, by path
 * @param tables the columns of each such table, by its folder
 */
public record LoggedInput(
    InputListing listing,
    SortedMap<String, LoggedFile> logged,
    SortedMap<String, TableShape> tables) {

  /**
   * The parameter with the path of a file that lists the only files to be read, with a NUL between
   * two paths.
   */
  public static final String ONLY_FILES = "job.input.only-files";

  /** The planner holds the bitmaps of a job in its heap. */
  public static final long MAX_BITMAP_BYTES = 64 << 20;

  /** Fails with an {@link InvalidJobException} for a table that cannot be read. */
  public static CompletionStage<LoggedInput> of(
      LogSource source, List<String> inputs, Map<String, String> parameters) {
    return listed(source, inputs, parameters).thenCompose(input -> input.loaded(source));
  }

  /** Likewise for whoever reads no rows: the deletion vectors lack their bitmaps. */
  public static CompletionStage<LoggedInput> listed(
      LogSource source, List<String> inputs, Map<String, String> parameters) {
    return new VersionListing(source, parameters).of(inputs);
  }

  /** For a job with one mapper, without the partitions that fail its filter. */
  public static CompletionStage<LoggedInput> of(LogSource source, JobSpec job) {
    return listed(source, job.inputs(), job.parameters())
        .thenCompose(
            input ->
                input
                    .checked(source, job)
                    .readBy(job)
                    .restricted(source, job.parameters().get(ONLY_FILES)))
        .thenCompose(input -> input.loaded(source));
  }

  /**
   * The bytes of the files whose folders or partitions pass the filter of a job with one mapper. It
   * is 0 for an input that cannot be listed, of which the job's planner tells the reason.
   */
  public static CompletionStage<Long> bytesToRead(LogSource source, JobSpec job) {
    InputFilter filter = InputFilter.of(job);
    return listed(source, job.inputs(), job.parameters())
        .thenApply(
            input ->
                input.readBy(job).listing.files().stream()
                    .filter(file -> !filter.excludesFolder(file.path()))
                    .mapToLong(FileTree.Entry::length)
                    .sum())
        .exceptionally(failure -> 0L);
  }

  /** The shape of the table at this path, if it is there and has a log that we read. */
  public static CompletionStage<Optional<TableShape>> shape(LogSource source, String table) {
    Optional<LogReader> reader = LogReader.find();
    return reader.isEmpty()
        ? completedFuture(Optional.empty())
        : reader.get().shape(source, table.replaceFirst("/+$", ""));
  }

  public LoggedInput withListing(InputListing other) {
    return new LoggedInput(other, logged, tables);
  }

  private CompletionStage<LoggedInput> restricted(LogSource source, String list) {
    return list == null
        ? completedFuture(this)
        : source
            .listing(List.of(list))
            .thenCompose(found -> source.read(found.files().get(0)))
            .thenApply(bytes -> only(List.of(new String(bytes, UTF_8).split("\0", -1))));
  }

  /** In the order of the paths, which has the files of one partition together. */
  private LoggedInput only(List<String> paths) {
    Map<String, FileTree.Entry> all = new HashMap<>();
    listing.files().forEach(file -> all.put(file.path(), file));
    List<FileTree.Entry> files = paths.stream().filter(all::containsKey).map(all::get).toList();
    if (files.size() < paths.size()) {
      throw new InvalidJobException(
          "another writer has replaced files of the table; run the command again");
    }
    SortedMap<String, LoggedFile> own = new TreeMap<>(logged);
    own.keySet().retainAll(Set.copyOf(paths));
    return new LoggedInput(listing.withFiles(files), own, tables);
  }

  /** What its log says of one file, with its bitmap; empty for a file of no such table. */
  public CompletionStage<Optional<LoggedFile>> loaded(LogSource source, FileTree.Entry file) {
    return new LoggedInput(
            listing.withFiles(List.of(file)),
            logged.subMap(file.path(), file.path() + "\0"),
            tables)
        .loaded(source)
        .thenApply(one -> Optional.ofNullable(one.logged.get(file.path())));
  }

  /** With the bitmaps of the files that will be read. */
  private CompletionStage<LoggedInput> loaded(LogSource source) {
    List<String> paths =
        listing.files().stream()
            .map(FileTree.Entry::path)
            .filter(path -> logged.containsKey(path) && logged.get(path).deleted().isPresent())
            .distinct()
            .toList();
    if (paths.isEmpty()) {
      return completedFuture(this);
    }
    List<DeletionVector> vectors =
        paths.stream().map(path -> logged.get(path).deleted().orElseThrow()).toList();
    if (vectors.stream().mapToLong(DeletionVector::bytes).sum() > MAX_BITMAP_BYTES) {
      String table = logged.get(paths.get(0)).table();
      throw new InvalidJobException(
          vectors.stream().anyMatch(vector -> vector.bytes() > MAX_BITMAP_BYTES)
              ? "a deletion vector of %s is over 64 MiB; apply it with REORG TABLE in Spark"
                  .formatted(table)
              : "the deletion vectors of %s are over 64 MiB; read fewer partitions, or apply them with `troupe table compact`"
                  .formatted(table));
    }
    return LogReader.find()
        .orElseThrow()
        .load(source, vectors)
        .thenApply(
            loaded -> {
              SortedMap<String, LoggedFile> all = new TreeMap<>(logged);
              for (int i = 0; i < paths.size(); i++) {
                all.put(paths.get(i), all.get(paths.get(i)).with(loaded.get(i)));
              }
              return new LoggedInput(listing, all, tables);
            });
  }

  private LoggedInput checked(LogSource source, JobSpec job) {
    ListingRules.checkComplete(listing, job.parameters());
    // Two versions of a table share files, and each has their rows.
    if (tables.isEmpty() || job.inputs().stream().noneMatch(input -> input.contains("@v"))) {
      ListingRules.checkOnce(
          listing.files().stream().map(file -> source.absolute(file.path())), job.parameters());
    }
    return this;
  }

  private LoggedInput readBy(JobSpec job) {
    if (tables.isEmpty()) {
      return this;
    } else if (InputKinds.of(job) != InputKind.TABLE) {
      throw new InvalidJobException(
          ("%s is a table of Delta Lake, but the job does not read rows; give its mapper a record,"
                  + " or use -D input.kind=table")
              .formatted(tables.firstKey()));
    }
    InputFilter filter = InputFilter.of(job);
    return withListing(
        listing.without(
            logged.keySet().stream()
                .filter(path -> excludes(filter, logged.get(path)))
                .collect(Collectors.toSet())));
  }

  private static boolean excludes(InputFilter filter, LoggedFile file) {
    return filter.excludesPartition(file.columns(), file.partition());
  }
}
