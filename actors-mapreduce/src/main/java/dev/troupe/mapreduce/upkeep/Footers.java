package dev.troupe.mapreduce.upkeep;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.FileFacts;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import dev.troupe.mapreduce.task.table.RangeCut;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Reads the footers of files of Parquet, a few at once. */
public final class Footers {
  private Footers() {}

  /** Blocks, and makes one call at a time. */
  static void forEach(
      JobFiles files, List<TableState.File> all, BiConsumer<TableState.File, FileFacts> take) {
    if (all.isEmpty()) {
      return;
    }
    Object inTurn = new Object();
    Tables.await(
        Batches.flatMap(
            all,
            file ->
                of(files, file.path(), file.bytes())
                    .thenApply(
                        facts -> {
                          synchronized (inTurn) {
                            take.accept(file, facts);
                          }
                          return List.of();
                        })));
  }

  public static CompletionStage<FileFacts> of(JobFiles files, String path, long length) {
    Split end = Outlines.end(FileList.whole(path, length));
    return facts(
        files,
        end,
        new RangeCut(
            BinaryFormat.named(BinaryFormat.PARQUET), end, column -> false, InputFilter.NONE));
  }

  private static CompletionStage<FileFacts> facts(JobFiles files, Split file, RangeCut cut) {
    BinaryFormat.Needs needs = cut.next();
    if (needs.complete()) {
      try {
        return completedFuture(cut.format().facts(cut));
      } catch (IOException e) {
        throw new InvalidJobException(
            file.path() + " cannot be read as Parquet: " + e.getMessage(), e);
      }
    }
    Range range = needs.ranges().get(0);
    return files
        .read(new Split(file.path(), range.start(), range.end(), file.fileLength()))
        .thenCompose(
            bytes -> {
              cut.show(range, bytes);
              return facts(files, file, cut);
            });
  }
}
