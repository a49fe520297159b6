package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.decimal.WrittenScales;
import dev.troupe.mapreduce.task.filter.InputFilter;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * The rows of a Parquet or Avro file. Whatever its format throws becomes a fault that names the
 * file.
 */
public final class BinaryRows implements Rows {
  private final BinaryFormat format;
  private final String path;
  private final Rows rows;
  private final Closeable source;

  /** If so, there is one row without values, also in an empty file. */
  private final boolean onlyColumns;

  private final boolean hasBatches;
  private int asked;

  public BinaryRows(
      JobSpec job, BinaryFormat format, RandomInput file, Split split, Closeable source) {
    this.format = format;
    this.source = source;
    path = split.path();
    onlyColumns = TableParameters.wantsOnlyColumns(job);
    // A worker of 0.6 sifts only Parquet, and all attempts must number the skipped records alike.
    hasBatches =
        !onlyColumns && (!job.skipBadRecords() || format.name().equals(BinaryFormat.PARQUET));
    try {
      rows = format.read(file, split, TableParameters.wanted(job), InputFilter.of(job));
    } catch (IOException | RuntimeException | StackOverflowError e) {
      closeSource();
      throw fault(e);
    }
  }

  /**
   * The formats explain themselves in an {@code IOException}; any other one comes from decoding
   * garbage.
   */
  static String unreadable(String path, BinaryFormat format, Throwable thrown) {
    Throwable cause = thrown instanceof UncheckedIOException ? thrown.getCause() : thrown;
    return "%s cannot be read as %s: %s"
        .formatted(
            path,
            format.name(),
            cause.getClass() == IOException.class
                ? cause.getMessage()
                : "it is damaged or cut short (" + cause + ")");
  }

  private FaultException fault(Throwable thrown) {
    return thrown instanceof FaultException known
        ? known
        : new FaultException(
            Fault.of(Fault.Kind.BAD_INPUT, unreadable(path, format, thrown)), thrown);
  }

  @Override
  public boolean next() {
    try {
      return onlyColumns ? asked++ == 0 : rows.next();
    } catch (RuntimeException | StackOverflowError e) {
      throw fault(e);
    }
  }

  @Override
  public List<Column> columns() {
    return rows.columns();
  }

  @Override
  public List<Column> declared() {
    return rows.declared();
  }

  @Override
  public WrittenScales scales() {
    return rows.scales();
  }

  @Override
  public Long key() {
    return rows.key();
  }

  @Override
  public Object[] value() {
    try {
      return rows.value();
    } catch (RuntimeException e) {
      throw fault(e);
    }
  }

  @Override
  public RowBatch batch() {
    return hasBatches ? rows.batch() : null;
  }

  @Override
  public String where() {
    return rows.where();
  }

  @Override
  public long bytesRead() {
    return rows.bytesRead();
  }

  @Override
  public long skippedGroups() {
    return rows.skippedGroups();
  }

  @Override
  public void close() {
    try (rows) {
      closeSource();
    }
  }

  private void closeSource() {
    FaultException.close(source);
  }
}
