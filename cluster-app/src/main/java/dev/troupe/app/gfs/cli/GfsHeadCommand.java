package dev.troupe.app.gfs.cli;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.preview.FirstRows;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.LocalFiles;
import dev.troupe.mapreduce.task.NativeText;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.io.File;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gfs head}. */
@Command(
    name = "head",
    description = {
      "Shows a table's columns and first rows.",
      "It reads Parquet, Avro, CSV, JSON and Delta Lake; of a folder, the first files."
    })
final class GfsHeadCommand extends FileCommand {

  @Parameters(
      paramLabel = "PATH",
      description = "A file, a folder or a pattern; TABLE@v3 is a version of Delta Lake.")
  private String path;

  @Option(
      names = {"-n", "--rows"},
      paramLabel = "N",
      description = "How many rows (default: 10).")
  private int rows = 10;

  @Option(
      names = "-D",
      paramLabel = "NAME=VALUE",
      description = "How to read it, as for a job, such as csv.skip-lines=2.")
  private Map<String, String> parameters = new LinkedHashMap<>();

  @Option(names = "--local", description = "PATH is on this machine. It needs no cluster.")
  private boolean local;

  @Override
  public Integer call() throws Exception {
    if (rows < 1 || rows > FirstRows.MAX) {
      throw CommandFailure.usage("--rows must be from 1 to " + FirstRows.MAX);
    } else if (local) {
      show(LocalFiles.source(), NativeText.fileName(path));
      return printResult();
    }
    String typed = path;
    try {
      return super.call();
    } catch (CommandFailure e) {
      if (!new File(typed).exists()) {
        throw e;
      }
      String hint = "\n" + typed + " is on this machine; --local reads it there";
      throw new CommandFailure(e.exitCode(), e.getMessage() + hint, e);
    }
  }

  @Override
  public void work(RemoteFiles files) throws IOException {
    GfsConnection gfs = ((GfsFiles) files).connection();
    show(LogSource.of(new GfsJobFiles(gfs.gfs(), gfs.system())), path);
  }

  private void show(LogSource source, String table) throws IOException {
    FirstRows first;
    try {
      first = FirstRows.read(source, table, parameters, rows);
    } catch (FaultException | InvalidJobException | JobFilesException e) {
      throw CommandFailure.failed(e.getMessage(), e);
    }
    first.addTo(result);
    List<String> lines = first.lines();
    say("%s", lines.isEmpty() ? path + " has no rows" : String.join("\n", lines));
  }
}
