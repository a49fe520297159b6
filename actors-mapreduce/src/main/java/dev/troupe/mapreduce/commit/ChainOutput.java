package dev.troupe.mapreduce.commit;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.files.ListingRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The output of a chain on a cluster. Its methods block, and may be repeated after a crash. */
public final class ChainOutput {
  private final JobFiles files;
  private TableWrite write;
  private Map<String, Long> notes = Map.of();

  /**
   * For one run of the chain.
   *
   * @param folder the chain's own
   */
  public ChainOutput(
      JobFiles files,
      String folder,
      String table,
      List<String> inputs,
      Map<String, String> parameters) {
    this.files = files;
    this.write = new TableWrite(table, folder, inputs, parameters, Optional.empty());
  }

  public String path() {
    return write.table();
  }

  private TableCommit commit() {
    return new TableCommit(files, write);
  }

  private String begunPath() {
    return write.folder() + "/table";
  }

  /** Throws an {@link InvalidJobException} if the output is in the way. */
  public void checkFree() {
    await(commit().checkFree());
  }

  /** The file that stands for the columns of the table, if that has one. */
  public Optional<String> newestFile() {
    if (!await(files.exists(write.table()))) {
      return Optional.empty();
    }
    TableFiles table =
        new TableFiles(
            write.table(),
            FolderVersion.ABSENT,
            await(files.listing(List.of(write.table()))).files());
    return await(
            write.mode().keepsRows()
                ? TableModel.of(files, table)
                : TableModel.ifReadable(files, table))
        .map(model -> model.file().path());
  }

  /** See {@link TableCommitter#kept}. */
  public Map<String, String> kept(Optional<JobSpec> writer) {
    return await(new TableCommit(files, writtenBy(writer)).kept());
  }

  private TableWrite writtenBy(Optional<JobSpec> writer) {
    Map<String, String> all = new TreeMap<>(write.parameters());
    writer.ifPresent(job -> all.putAll(job.parameters()));
    return new TableWrite(
        write.table(), write.folder(), write.inputs(), all, writer, write.rewrite());
  }

  /**
   * Comes before the first step. The steps of an earlier driver may count, so the state that the
   * first driver has found stays.
   *
   * @param writer describes the last step, if that is known
   * @return false if the chain has taken effect before
   */
  public boolean begin(Optional<JobSpec> writer) {
    write = writtenBy(writer);
    if (write.isNewFolder()) {
      return true;
    }
    if (!await(files.exists(begunPath()))) {
      TableCommit.Begun begun = await(commit().begin());
      String draft = write.folder() + "/" + begun.name();
      await(files.write(draft, begun.bytes()));
      await(files.move(draft, begunPath(), false));
    }
    return !await(commit().begun(begunPath())).isRepeat();
  }

  /** Makes the commit replace files. The last call counts. */
  public void rewrite(Rewrite rewrite) {
    write = write.rewriting(Optional.of(rewrite));
  }

  /** Gives the commit further parameters. */
  public void tellCommit(Map<String, String> parameters) {
    write = write.with(parameters);
  }

  /** Refuses a step that asks for what only the whole chain can get. */
  public void check(JobSpec step) {
    WriteMode mode = WriteMode.of(step.parameters());
    if (mode != WriteMode.FAIL && mode != write.mode()) {
      throw new InvalidJobException(
          "a chain's step makes a new folder; give --mode " + mode.word() + " to the chain");
    }
    if (!RunRange.texts(write.parameters()).containsAll(RunRange.texts(step.parameters()))) {
      throw new InvalidJobException("a chain's step makes a new folder; give --where to the chain");
    }
    Optional<String> log = TableWrite.logOf(step);
    if (log.isPresent() && !log.equals(write.log())) {
      throw new InvalidJobException(
          "a chain's step makes a plain folder; give -D output.kind="
              + log.get()
              + " to the chain");
    }
  }

  /** Makes a step's folder the output, or a part of it. */
  public void commit(String step) {
    if (write.isNewFolder()) {
      await(files.move(step, write.table(), false));
    } else if (write.rewrite().filter(Rewrite::isEmpty).isEmpty()) {
      notes = await(commit().commit(begunPath(), step));
    }
  }

  /** Makes a new folder that has these steps' folders under their names, and appears whole. */
  public void commit(Map<String, String> named) {
    String all = write.folder() + "/outputs";
    named.forEach(
        (name, step) -> {
          if (await(files.exists(step))) { // else an earlier driver has moved it
            await(files.move(step, all + "/" + name, false));
          }
        });
    await(files.makeFolder(all + "/" + ListingRules.OUTPUTS_MARK));
    await(files.move(all, write.table(), false));
  }

  /** The {@link CommitNotes}, once it has committed. */
  public Map<String, Long> notes() {
    return notes;
  }

  private static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      if (JobFilesException.isLasting(e)) {
        throw new InvalidJobException(JobFilesException.text(e), e);
      }
      throw e;
    }
  }
}
