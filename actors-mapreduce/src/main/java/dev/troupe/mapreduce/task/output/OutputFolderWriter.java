package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.OutputFolderColumns;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Leaves the columns out of a file that stand in the name of the job's output folder. */
final class OutputFolderWriter implements RowWriter {

  private final OutputFolderColumns ofFolder;
  private final int[] kept;
  private final Object[] rest;
  private final RowWriter out;

  OutputFolderWriter(
      OutputFolderColumns ofFolder, List<Column> columns, Target file, FolderWriter.Opener opener)
      throws IOException {
    this.ofFolder = ofFolder;
    kept = IntStream.range(0, columns.size()).filter(i -> !ofFolder.has(i)).toArray();
    rest = new Object[kept.length];
    out = opener.open(file, IntStream.of(kept).mapToObj(columns::get).toList());
  }

  @Override
  public void write(Object[] row) throws IOException {
    ofFolder.check(row);
    Arrays.setAll(rest, i -> row[kept[i]]);
    out.write(rest);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
