package dev.troupe.mapreduce.task.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.decimal.Decimals;
import dev.troupe.mapreduce.task.packing.CsvForm;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.function.UnaryOperator;

/** Writes JSON Lines, or CSV with a header (RFC 4180, with LF as the line end). */
final class TextRowWriter implements RowWriter {
  private final boolean csv;
  private final String separator;
  private final boolean decimalComma;

  /** Whether no number or time has the separator, or needs another decimal mark. */
  private final boolean hasUsualForm;

  private final List<UnaryOperator<Object>> scales;
  private final List<String> labels;
  private final Writer out;
  private final StringBuilder line = new StringBuilder();

  TextRowWriter(OutputKind kind, List<Column> columns, Parameters parameters, OutputStream bytes)
      throws IOException {
    List<String> names = ColumnNames.of(columns);
    CsvForm form = CsvForm.of(parameters);
    separator = form.separator();
    decimalComma = form.decimalComma();
    hasUsualForm = !decimalComma && ",;|\t".contains(separator);
    scales = columns.stream().map(Decimals::shown).toList();
    csv = kind == OutputKind.CSV;
    labels = names.stream().map(name -> PlainText.json(name) + ":").toList();
    out = new OutputStreamWriter(bytes, UTF_8.newEncoder());
    if (csv) {
      write(names.toArray());
    }
  }

  @Override
  public void write(Object[] row) throws IOException {
    line.setLength(0);
    for (int i = 0; i < row.length; i++) {
      Object value = scales.get(i).apply(row[i]);
      if (csv) {
        addField(value, line.append(i == 0 ? "" : separator));
      } else {
        PlainText.json(value, line.append(i == 0 ? '{' : ',').append(labels.get(i)));
      }
    }
    try {
      out.append(line.append(csv ? "\n" : "}\n"));
    } catch (CharacterCodingException e) {
      throw BadValue.of(line, "has half a character");
    }
  }

  private void addField(Object value, StringBuilder to) {
    if (value == null) {
      return;
    }
    boolean number = value instanceof Number;
    if (hasUsualForm && (number || value instanceof Temporal)) {
      PlainText.add(value, to);
      return;
    }
    String text =
        number && decimalComma ? PlainText.of(value).replace('.', ',') : PlainText.of(value);
    if (text.indexOf(separator.charAt(0)) >= 0 || (!number && needsQuotes(text))) {
      to.append('"').append(text.replace("\"", "\"\"")).append('"');
    } else {
      to.append(text);
    }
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
    end -= end > 0 && "\u0085\u2028\u2029".indexOf(text.charAt(end - 1)) >= 0 ? 1 : 0;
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
    out.close();
  }
}
