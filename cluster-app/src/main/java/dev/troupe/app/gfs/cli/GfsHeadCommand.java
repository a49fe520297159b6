package dev.troupe.app.gfs.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.files.FileCommand;
import dev.troupe.app.files.RemoteFiles;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.gfs.FileStatus;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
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
  private static final int MOST_ROWS = 10_000;
  private static final int MOST_FILES = 100;
  private static final int WIDEST = 60;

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

  @Override
  public void work(RemoteFiles files) throws IOException {
    if (rows < 1 || rows > MOST_ROWS) {
      throw CommandFailure.usage("--rows must be from 1 to " + MOST_ROWS);
    }
    TableHead head;
    try {
      head = read(((GfsFiles) files).connection());
    } catch (FaultException | InvalidJobException | JobFilesException e) {
      throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
    }
    ArrayNode columns = result.putArray("columns");
    head.columns()
        .forEach(
            column ->
                columns.addObject().put("name", column.name()).put("type", column.typeName()));
    ArrayNode all = result.putArray("rows");
    head.rows().forEach(row -> all.addRawValue(new RawValue(PlainText.json(row))));
    print(head);
  }

  private TableHead read(GfsConnection gfs) throws IOException {
    LogSource source = LogSource.of(new GfsJobFiles(gfs.gfs(), gfs.system()));
    LoggedInput input = GfsConnection.await(LoggedInput.of(source, List.of(path), parameters));
    var files = input.listing().files();
    TableHead head = new TableHead(List.of(), List.of());
    for (TableShape table : input.tables().values()) {
      head = head.followedBy(new TableHead(table.columns(), List.of()));
    }
    for (int i = 0; i < Math.min(MOST_FILES, files.size()) && head.rows().size() < rows; i++) {
      FileStatus file = GfsConnection.await(gfs.gfs().stat(files.get(i).path()));
      if (file.length() != files.get(i).length()) {
        throw new InvalidJobException(
            file.path() + " is being appended to, or has records; `gfs cat` prints it");
      }
      head =
          head.followedBy(
              TableHead.of(
                  file.path(),
                  new InGfs(gfs, file),
                  Optional.ofNullable(input.logged().get(files.get(i).path())),
                  parameters,
                  rows - head.rows().size()));
    }
    return head;
  }

  private void print(TableHead head) {
    List<StringBuilder> lines =
        Stream.generate(StringBuilder::new).limit(head.rows().size() + 2L).toList();
    for (Column column : head.columns()) {
      List<String> cells =
          new ArrayList<>(List.of(printable(column.name()), printable(column.typeName())));
      head.rows()
          .forEach(
              row ->
                  cells.add(
                      printable(PlainText.of(row.get(column.name())))
                          .replaceFirst("^(.{" + WIDEST + "}).+", "$1...")));
      int width = cells.stream().mapToInt(String::length).max().orElseThrow() + 2;
      for (int i = 0; i < cells.size(); i++) {
        lines.get(i).append(cells.get(i)).append(" ".repeat(width - cells.get(i).length()));
      }
    }
    say(
        "%s",
        head.columns().isEmpty()
            ? path + " has no rows"
            : lines.stream()
                .map(line -> line.toString().stripTrailing())
                .collect(Collectors.joining("\n")));
  }

  private static String printable(String text) {
    return text.replace("\n", "\\n").replaceAll("\\p{Cc}", " ");
  }

  private record InGfs(GfsConnection connection, FileStatus file) implements RandomInput {
    @Override
    public long length() {
      return file.length();
    }

    @Override
    public void read(long offset, byte[] into, int at, int count) {
      try {
        GfsConnection.await(
                connection
                    .gfs()
                    .read(file, offset, count)
                    .runFold(ByteString.emptyByteString(), ByteString::concat, connection.system()))
            .asByteBuffer()
            .get(into, at, count);
      } catch (RuntimeException e) {
        throw new FaultException(Fault.of(Fault.Kind.DISK, e.getMessage()), e);
      }
    }
  }
}
