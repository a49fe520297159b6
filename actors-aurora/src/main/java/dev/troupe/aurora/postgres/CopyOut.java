package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.postgres.values.ColumnType;
import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.types.SqlType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Writes the lines of COPY TO, in text or CSV, as {@link CopyRows} reads them. */
final class CopyOut {
  private final CopyRows.Format format;
  private final boolean ofTable;
  private final ByteBuf buffer = Unpooled.buffer();
  private List<SqlColumn> columns = List.of();

  CopyOut(CopyRows.Format format, boolean ofTable) {
    this.format = format;
    this.ofTable = ofTable;
  }

  /** Returns the header, if one is wanted. */
  Optional<String> begin(List<SqlColumn> all) {
    columns = all;
    return format.header()
        ? Optional.of(line(all.stream().map(SqlColumn::name).toList(), format))
        : Optional.empty();
  }

  String row(List<Object> values, ColumnType[] types) {
    String[] fields = new String[types.length];
    for (int i = 0; i < types.length; i++) {
      if (values.get(i) != null) {
        checkReturns(values.get(i), columns.get(i));
        types[i].write(buffer.clear(), values.get(i), false);
        fields[i] = buffer.toString(UTF_8);
      }
    }
    return line(Arrays.asList(fields), format);
  }

  private void checkReturns(Object value, SqlColumn column) {
    if (ofTable
        && value instanceof byte[]
        && SqlType.declared(column.declaredType()) != SqlType.BLOB) {
      throw new PgError(
          "42804",
          "\""
              + column.name()
              + "\" holds a blob but is no BLOB column, so COPY FROM would make text of it;"
              + " copy a SELECT, or export the database");
    }
  }

  static String line(List<String> fields, CopyRows.Format format) {
    StringJoiner line = new StringJoiner(String.valueOf(format.delimiter()), "", "\n");
    for (String field : fields) {
      if (field == null) {
        line.add(format.nothing());
      } else {
        line.add(format.csv() ? csv(field, fields.size() == 1, format) : text(field, format));
      }
    }
    return line.toString();
  }

  private static String csv(String field, boolean alone, CopyRows.Format format) {
    boolean needsQuotes =
        field.equals(format.nothing())
            || (alone && field.equals("\\."))
            || field.chars().anyMatch(c -> c == format.delimiter() || "\"\r\n".indexOf(c) >= 0);
    return needsQuotes ? '"' + field.replace("\"", "\"\"") + '"' : field;
  }

  private static String text(String field, CopyRows.Format format) {
    StringBuilder out = new StringBuilder(field.length());
    for (int i = 0; i < field.length(); i++) {
      char c = field.charAt(i);
      int control = "\b\f\n\r\t\013".indexOf(c);
      if (control >= 0) {
        out.append('\\').append("bfnrtv".charAt(control));
      } else if (c == 0) {
        out.append("\\000");
      } else {
        out.append(c == '\\' || c == format.delimiter() ? "\\" : "").append(c);
      }
    }
    return out.toString();
  }
}
