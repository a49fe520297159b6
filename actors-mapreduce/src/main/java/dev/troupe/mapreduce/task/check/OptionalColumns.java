package dev.troupe.mapreduce.task.check;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.JobClasses;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.MapInput;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.BinaryRows;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;

/**
 * Refuses a record's {@code Optional} for which no file of its inputs has a column, since a
 * misspelled one would be empty in all rows. The search ends when each has been seen, which is
 * mostly in the first file that it reads.
 */
public final class OptionalColumns {

  private static final int MAX_FILES = 10_000;

  /** JSON names its columns in each row. So many bytes are read beyond the files' beginnings. */
  private static final long MAX_BYTES = 256 << 20;

  private static final int GROWTH = 8;

  /** Enough for the reader to refuse a header that is none, which is then the better message. */
  private static final int ROWS_OF_CSV = 32;

  private final InputCheck.Source source;
  private final JobSpec job;
  private final UnseenColumns unseen;

  private OptionalColumns(InputCheck.Source source, Column row, Map<String, String> parameters) {
    this.source = source;
    job = InputCheck.reader(row.children(), parameters);
    unseen =
        new UnseenColumns(
            row, TableParameters.names(parameters.getOrDefault(UnseenColumns.ABSENT, "")));
  }

  /** Checks a job's records. A pipeline has checked those of all its stages together. */
  public static void check(
      JobSpec job, JobClasses classes, LogSource tree, InputCheck.Source source) {
    Map<Type, List<String>> inputs = new LinkedHashMap<>();
    for (JobSpec one : PipelineStage.is(job) ? List.<JobSpec>of() : MapperInputs.of(job)) {
      if (InputKinds.of(one) == InputKind.TABLE) {
        inputs
            .computeIfAbsent(classes.of(one).rowType(), row -> new ArrayList<>())
            .addAll(one.inputs());
      }
    }
    inputs.forEach((row, paths) -> check(paths, row, job.parameters(), tree, source));
  }

  /** Throws an {@link InvalidJobException} if these inputs lack an Optional of the record. */
  public static void check(
      List<String> inputs,
      Type row,
      Map<String, String> parameters,
      LogSource tree,
      InputCheck.Source source) {
    if (!RecordColumns.isRow(row)) {
      return;
    }
    OptionalColumns check = new OptionalColumns(source, RecordColumns.of("row", row), parameters);
    boolean sawAll;
    try {
      sawAll = check.unseen.isEmpty() || check.search(inputs, tree);
    } catch (IOException | CompletionException | InvalidJobException | BadValue unreadable) {
      return; // the job says why
    }
    check.unseen.refuse(
        (sawAll ? "any file of " : "the searched part of ")
            + BadValue.shortened(String.join(", ", inputs), 400));
  }

  /** False if it has stopped at a limit. Filters play no part: a skipped file's column counts. */
  private boolean search(List<String> inputs, LogSource tree) throws IOException {
    List<FileTree.Entry> files = new ArrayList<>();
    for (String path : inputs) {
      LoggedInput input =
          LoggedInput.listed(tree, List.of(path), job.parameters()).toCompletableFuture().join();
      input.tables().values().forEach(table -> unseen.see(table.columns()));
      input.tables().keySet().forEach(folder -> unseen.see(FolderColumns.of(folder + "/")));
      for (FileTree.Entry file : input.listing().files()) {
        if (file.length() > 0 && !input.logged().containsKey(file.path())) {
          unseen.see(FolderColumns.of(file.path()));
          files.add(file);
        }
      }
    }
    // A column is mostly in the oldest or the newest files, or else in a run of them.
    if (files.size() > 2) {
      Collections.swap(files, 1, files.size() - 1);
      Collections.shuffle(files.subList(2, files.size()), new Random(0));
    }
    return search(files.subList(0, Math.min(MAX_FILES, files.size()))) && files.size() <= MAX_FILES;
  }

  /** Reads the beginnings of all files, and then ever longer ones of those that may tell more. */
  private boolean search(List<FileTree.Entry> files) throws IOException {
    List<FileTree.Entry> open = files;
    long spent = 0;
    for (long bytes = Outlines.BEGINNING; !open.isEmpty(); bytes *= GROWTH) {
      List<FileTree.Entry> longer = new ArrayList<>();
      for (FileTree.Entry file : open) {
        if (unseen.isEmpty() || spent >= MAX_BYTES) {
          return false;
        }
        long length = Math.min(Math.min(bytes, MAX_BYTES), file.length());
        spent += bytes > Outlines.BEGINNING ? length : 0;
        if (!read(file, length) && length < file.length()) {
          longer.add(file);
        }
      }
      open = longer;
    }
    return true;
  }

  /** False if rows behind so many bytes may have further columns. */
  private boolean read(FileTree.Entry entry, long length) throws IOException {
    Split file = FileList.whole(entry.path(), entry.length());
    byte[] head = source.head(job, file);
    Split piece =
        BinaryFormat.nameOf(head).isPresent()
            ? Outlines.end(file)
            : FileList.whole(file.path(), length);
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-check-")) {
      Path copy = folder.path().resolve("piece");
      source.copy(job, piece, head, copy);
      AttemptId id = new AttemptId("check", TaskId.map(0), 0);
      MapTask task =
          new MapTask(id, job, piece, copy, head, List.of(), folder.path(), Optional.empty());
      try (MapInput input = MapInput.open(task)) {
        BadInput bad = new BadInput(file.path(), true);
        try (Rows rows =
            input.next() ? TableInput.open(task, input.piece(), ColumnMapping.NONE, bad) : null) {
          return rows == null || read(rows);
        }
      }
    } catch (FaultException | IllegalArgumentException e) {
      if (length == entry.length()) {
        throw new IOException(e);
      }
      return false; // the piece may end within a row
    }
  }

  private boolean read(Rows rows) {
    if (rows instanceof BinaryRows) {
      unseen.see(rows.declared());
      return true;
    }
    for (int count = 1; rows.next(); count++) {
      unseen.see(rows.columns(), rows.value());
      if (unseen.isEmpty()
          || (rows.syntax().isCsv() && !unseen.hasNested() && count == ROWS_OF_CSV)) {
        return true;
      }
    }
    unseen.see(rows.columns()); // a header without rows
    return false;
  }
}
