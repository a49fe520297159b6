package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.task.table.BadValue;
import java.io.IOException;

/** Words the failure of a file that is intact, but has a column whose meaning no job can get. */
public final class RefusedColumn {
  private RefusedColumn() {}

  public static IOException failure(String column, BadValue cause) {
    return new IOException(
        cause.in(column).getMessage() + ". A job whose record lacks this column reads the others",
        cause);
  }
}
