package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FoundColumns;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.OutputFolderColumns;
import dev.troupe.mapreduce.task.table.ParquetValues;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes emitted pairs as the rows of a table: to one file, or to a folder for each value of some
 * columns.
 */
public final class TableWriter implements PairWriter<Object, Object> {
  private final JobSpec job;
  private final OutputColumns columns;

  /** The folders' columns whose types the files note. */
  private final List<String> typedFolders;

  private final RowWriter rows;
  private final boolean truncates;
  private long length;
  private boolean failed;

  /**
   * Begins the output.
   *
   * @param file takes the output if it is one file
   * @param folder is made if the output has folders
   * @param sorting for the rows of such an output
   */
  public TableWriter(
      JobSpec job, OutputColumns columns, Target file, Path folder, SortSettings sorting) {
    this.job = job;
    this.columns = columns;
    truncates = ParquetValues.truncates(new Parameters(job.parameters()));
    typedFolders = new ArrayList<>(TableParameters.folders(job));
    if (OutputColumns.areFoundLater(job)) {
      typedFolders.removeAll(FoundColumns.of(new Parameters(job.parameters())).untypedFolders());
    }
    try {
      rows =
          TableParameters.folders(job).isEmpty()
              ? open(file, columns.columns())
              : new FolderWriter(job, columns.columns(), folder, sorting, this::open);
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private RowWriter open(Target target, List<Column> inFile) throws IOException {
    OutputKind kind = OutputKinds.table(job).orElseThrow();
    if (kind == OutputKind.PARQUET) {
      OutputFolderColumns ofFolder = new OutputFolderColumns(job, inFile);
      if (ofFolder.isEmpty() || OutputKinds.isDelta(job.parameters())) {
        return parquet(target, inFile);
      }
      int[] kept = IntStream.range(0, inFile.size()).filter(i -> !ofFolder.has(i)).toArray();
      return new ProjectingWriter(
          kept,
          ofFolder::check,
          parquet(target, IntStream.of(kept).mapToObj(inFile::get).toList()));
    }
    return new TextRowWriter(
        kind,
        inFile,
        new Parameters(job.parameters()),
        new Counted(OutputPacking.of(job).around(target.open())));
  }

  private RowWriter parquet(Target target, List<Column> inFile) throws IOException {
    List<String> names = ColumnNames.of(inFile);
    List<Column> declared =
        columns.columns().stream()
            .filter(column -> names.contains(column.name()) || typedFolders.contains(column.name()))
            .toList();
    int[] typed =
        IntStream.range(0, inFile.size())
            .filter(i -> inFile.get(i).kind() != Column.Kind.UNKNOWN)
            .toArray();
    RowWriter out =
        BinaryFormat.named(BinaryFormat.PARQUET)
            .writer(
                job,
                IntStream.of(typed).mapToObj(inFile::get).toList(),
                declared,
                new Counted(target.open()));
    return typed.length == inFile.size() ? out : new ProjectingWriter(typed, row -> {}, out);
  }

  @Override
  public void write(Object key, Object value) {
    Object[] row = columns.row(key, value);
    try {
      rows.write(truncates ? (Object[]) ParquetValues.truncated(row) : row);
    } catch (IOException | BadValue e) {
      throw fault(e);
    }
  }

  /** Half a row may be written, so the task must fail even if the job's code catches this. */
  private FaultException fault(Exception e) {
    failed = true;
    return e instanceof BadValue
        ? new FaultException(
            Fault.of(Fault.Kind.BAD_JOB, "the output cannot be written: " + e.getMessage()), e)
        : FaultException.disk(e);
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public void close() {
    try {
      rows.close();
    } catch (IOException | BadValue e) {
      if (!failed) {
        throw fault(e);
      }
    }
  }

  /** Adds to the output's length. */
  private final class Counted extends FilterOutputStream {
    Counted(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
      out.write(bytes, offset, count);
      length += count;
    }
  }
}
