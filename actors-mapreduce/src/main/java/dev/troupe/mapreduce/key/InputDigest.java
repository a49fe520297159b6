package dev.troupe.mapreduce.key;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * One number for the content of a run's inputs. The inputs are dealt out to at most three fields,
 * so that a removed input neither counts as a change, nor hides one. A field is 0 if its inputs
 * have no file. Tables keep the number, so every release must compute the same.
 */
public final class InputDigest {
  /** The planner's parameter. */
  public static final String PARAMETER = "job.key.input";

  /** More would hold up the run, so the files' ids stand for their content then. */
  private static final long MAX_BYTES = 256 << 20;

  private static final int MAX_FILES = 2_000;
  private static final int PIECE = 1 << 20;
  private static final int MAX_FIELDS = 3;

  /** Of all fields together. Their number stands above them. */
  private static final int BITS = 60;

  private InputDigest() {}

  public static OptionalLong in(Map<String, String> parameters) {
    String digest = parameters.getOrDefault(PARAMETER, "");
    return digest.matches("\\d{1,19}")
        ? OptionalLong.of(Long.parseLong(digest))
        : OptionalLong.empty();
  }

  static boolean differs(long then, long now) {
    int fields = (int) (now >> BITS);
    boolean comparable = fields == then >> BITS;
    return IntStream.range(0, fields)
        .anyMatch(
            i ->
                field(now, i, fields) != 0
                    && (!comparable || field(now, i, fields) != field(then, i, fields)));
  }

  private static long field(long digest, int index, int fields) {
    return (digest >> (index * BITS / fields)) & ((1L << (BITS / fields)) - 1);
  }

  /** Leaves out the run's own table, which it changes. */
  public static CompletionStage<Long> of(JobFiles files, TableWrite write) {
    List<String> inputs =
        write.inputs().stream()
            .filter(input -> !TableWrite.isAmong(write.table(), List.of(input)))
            .toList();
    return Batches.flatMap(inputs, input -> listed(files, input, write.parameters()))
        .thenCompose(
            found -> {
              List<FileTree.Entry> all = found.stream().flatMap(List::stream).toList();
              boolean reads =
                  all.size() <= MAX_FILES
                      && all.stream().mapToLong(FileTree.Entry::length).sum() <= MAX_BYTES;
              int fields = Math.min(MAX_FIELDS, found.size());
              CompletionStage<Long> digest = completedStage((long) fields << BITS);
              for (int i = 0; i < fields; i++) {
                int index = i;
                List<FileTree.Entry> own =
                    IntStream.range(0, found.size())
                        .filter(input -> input % fields == index)
                        .boxed()
                        .flatMap(input -> found.get(input).stream())
                        .toList();
                digest =
                    digest.thenCompose(
                        before ->
                            hash(files, own, reads)
                                .thenApply(
                                    hash ->
                                        own.isEmpty()
                                            ? before
                                            : before
                                                | (Math.max(1, field(hash, 0, fields))
                                                    << (index * BITS / fields))));
              }
              return digest;
            });
  }

  /** The folders' columns are a part of the rows. */
  private static CompletionStage<Long> hash(
      JobFiles files, List<FileTree.Entry> all, boolean reads) {
    return Batches.flatMap(
            all,
            file ->
                (reads && file.kind() == FileTree.Kind.PLAIN
                        ? checksum(files, file)
                        : completedStage(file.fileId()))
                    .thenApply(
                        sum ->
                            List.of(
                                FolderColumns.of(file.path()) + ":" + file.length() + ":" + sum)))
        .thenApply(
            sums -> Long.parseLong(TableWrite.digest(sums.toString()).substring(0, BITS / 4), 16));
  }

  /** The input's files, as one element. The run itself says what is wrong with an input. */
  private static CompletionStage<List<List<FileTree.Entry>>> listed(
      JobFiles files, String input, Map<String, String> parameters) {
    return LoggedInput.listed(LogSource.of(files), List.of(input), parameters)
        .thenApply(found -> List.of(withVectors(found)))
        .exceptionallyCompose(
            failure ->
                JobFilesException.isLasting(failure)
                        || failure.getCause() instanceof InvalidJobException
                    ? completedStage(List.of(List.<FileTree.Entry>of()))
                    : CompletableFuture.failedStage(failure));
  }

  /**
   * A deletion vector changes the content, so it counts as one more file, with itself as the id.
   */
  private static List<FileTree.Entry> withVectors(LoggedInput input) {
    List<FileTree.Entry> all = new ArrayList<>(input.listing().files());
    input
        .logged()
        .forEach(
            (path, file) ->
                file.deleted()
                    .map(it -> List.of(it.file(), it.offset(), it.rows(), it.bitmap()).hashCode())
                    .ifPresent(
                        id -> all.add(new FileTree.Entry(path, FileTree.Kind.RECORDS, 0, 0, id))));
    return all;
  }

  private static CompletionStage<Long> checksum(JobFiles files, FileTree.Entry file) {
    CRC32C sum = new CRC32C();
    CompletionStage<Void> read = completedStage(null);
    for (long start = 0; start < file.length(); start += PIECE) {
      Split piece = file.range(start, Math.min(file.length(), start + PIECE));
      read = read.thenCompose(before -> files.read(piece)).thenAccept(sum::update);
    }
    return read.thenApply(all -> sum.getValue());
  }
}
