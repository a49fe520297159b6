package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;

/** Writes only some columns of each row. */
final class ProjectingWriter implements RowWriter {
  private final int[] kept;
  private final Consumer<Object[]> check;
  private final RowWriter out;
  private final Object[] rest;

  ProjectingWriter(int[] kept, Consumer<Object[]> check, RowWriter out) {
    this.kept = kept;
    this.check = check;
    this.out = out;
    rest = new Object[kept.length];
  }

  @Override
  public void write(Object[] row) throws IOException {
    check.accept(row);
    Arrays.setAll(rest, i -> row[kept[i]]);
    out.write(rest);
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
