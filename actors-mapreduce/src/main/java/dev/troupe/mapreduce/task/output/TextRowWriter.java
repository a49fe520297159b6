package dev.troupe.mapreduce.task.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.decimal.Decimals;
import dev.troupe.mapreduce.task.packing.CsvForm;
import dev.troupe.mapreduce.task.table.AsciiForms;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/** Writes JSON Lines, or CSV with a header (RFC 4180, with LF as the line end). */
final class TextRowWriter implements RowWriter {
  private static final int BLOCK = 16 << 10;
  private static final String LINE_ENDS = "\u0085\u2028\u2029";
  private static final byte[] NULL = "null".getBytes(UTF_8);

  /** The bytes that may need quotes or an escape, and the one that half a character becomes. */
  private static final boolean[] UNUSUAL_IN_CSV = marked("\",;|\t\r\n?");

  private static final boolean[] UNUSUAL_IN_JSON = marked("\"\\?");

  private final boolean csv;
  private final String separator;
  private final boolean decimalComma;

  /** Whether no number or time has the separator, or needs another decimal mark. */
  private final boolean hasUsualForm;

  private final List<UnaryOperator<Object>> scales;

  /** What stands before each value. */
  private final byte[][] labels;

  private final OutputStream out;
  private final ByteSink lines = new ByteSink(Integer.MAX_VALUE - 8);

  TextRowWriter(OutputKind kind, List<Column> columns, Parameters parameters, OutputStream bytes)
      throws IOException {
    List<String> names = ColumnNames.of(columns);
    CsvForm form = CsvForm.of(parameters);
    separator = form.separator();
    decimalComma = form.decimalComma();
    hasUsualForm = !decimalComma && ",;|\t".contains(separator);
    scales = columns.stream().map(Decimals::shown).toList();
    csv = kind == OutputKind.CSV;
    labels = new byte[names.size()][];
    Arrays.setAll(labels, i -> label(i, names.get(i)).getBytes(UTF_8));
    out = bytes;
    if (csv) {
      write(names.toArray());
    }
  }

  private static boolean[] marked(String characters) {
    boolean[] table = new boolean[256];
    Arrays.fill(table, 0, ' ', true);
    characters.chars().forEach(c -> table[c] = true);
    return table;
  }

  private String label(int column, String name) {
    if (csv) {
      return column == 0 ? "" : separator;
    }
    return (column == 0 ? "{" : ",") + PlainText.json(name) + ":";
  }

  @Override
  public void write(Object[] row) throws IOException {
    for (int i = 0; i < row.length; i++) {
      lines.put(labels[i], 0, labels[i].length);
      Object value = scales.get(i).apply(row[i]);
      if (!(csv ? addsUsualField(value) : addsUsualJson(value))) {
        add(csv ? field(value) : PlainText.json(value));
      }
    }
    if (!csv) {
      lines.put('}');
    }
    lines.put('\n');
    if (lines.length() >= BLOCK) {
      flush();
    }
  }

  private void flush() throws IOException {
    out.write(lines.array(), 0, lines.length());
    lines.clear();
  }

  private boolean addsUsualField(Object value) {
    if (value == null || !hasUsualForm) {
      return value == null;
    } else if (value instanceof String text) {
      return !text.isEmpty() && isPlainAtEnds(text) && addsPlain(text, UNUSUAL_IN_CSV);
    }
    return AsciiForms.writeNumber(value, lines) || AsciiForms.writeTime(value, lines);
  }

  private static boolean isPlainAtEnds(String text) {
    char last = text.charAt(text.length() - 1);
    return text.charAt(0) > '#' && last > ' ' && LINE_ENDS.indexOf(last) < 0;
  }

  private boolean addsUsualJson(Object value) {
    if (value == null) {
      lines.put(NULL, 0, NULL.length);
      return true;
    } else if (value instanceof Number) {
      return AsciiForms.writeNumber(value, lines);
    }
    int before = lines.length();
    lines.put('"');
    if (value instanceof String text
        ? addsPlain(text, UNUSUAL_IN_JSON)
        : AsciiForms.writeTime(value, lines)) {
      lines.put('"');
      return true;
    }
    lines.cutTo(before);
    return false;
  }

  private boolean addsPlain(String text, boolean[] unusual) {
    byte[] bytes = text.getBytes(UTF_8);
    for (byte one : bytes) {
      if (unusual[one & 0xff]) {
        return false;
      }
    }
    lines.put(bytes, 0, bytes.length);
    return true;
  }

  private void add(String text) {
    byte[] bytes = PlainText.utf8(text);
    lines.put(bytes, 0, bytes.length);
  }

  private String field(Object value) {
    boolean number = value instanceof Number;
    String text =
        number && decimalComma ? PlainText.of(value).replace('.', ',') : PlainText.of(value);
    return text.indexOf(separator.charAt(0)) >= 0 || (!number && needsQuotes(text))
        ? '"' + text.replace("\"", "\"\"") + '"'
        : text;
  }

  /** Also for the other usual separators, from which readers guess the file's own. */
  private static boolean needsQuotes(String text) {
    int end = text.length();
    for (int i = 0; i < end; i++) {
      char c = text.charAt(i);
      if (c == '"' || c == ',' || c == ';' || c == '|' || c == '\t' || c == '\r' || c == '\n') {
        return true;
      }
    }
    end -= end > 0 && LINE_ENDS.indexOf(text.charAt(end - 1)) >= 0 ? 1 : 0;
    return end == 0
        || text.charAt(0) == '#'
        || isSpace(text.charAt(0))
        || isSpace(text.charAt(end - 1));
  }

  private static boolean isSpace(char c) {
    return c == ' ' || c == '\f' || c == 0x0b;
  }

  @Override
  public void close() throws IOException {
    try (out) {
      flush();
    }
  }
}
