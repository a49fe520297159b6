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
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Writes JSON Lines, or CSV with a header (RFC 4180, with LF as the line end). */
final class TextRowWriter implements RowWriter {
  /** Also the other usual separators, from which readers guess the file's own. */
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;|\t\r\n]|^[\\s#]|\\s$|^$");

  private final boolean csv;
  private final String separator;
  private final boolean decimalComma;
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
        line.append(i == 0 ? "" : separator).append(field(value));
      } else {
        line.append(i == 0 ? '{' : ',').append(labels.get(i)).append(PlainText.json(value));
      }
    }
    try {
      out.append(line.append(csv ? "\n" : "}\n"));
    } catch (CharacterCodingException e) {
      throw BadValue.of(line, "has half a character");
    }
  }

  private String field(Object value) {
    if (value == null) {
      return "";
    }
    boolean number = value instanceof Number;
    String text =
        number && decimalComma ? PlainText.of(value).replace('.', ',') : PlainText.of(value);
    return text.contains(separator) || (!number && NEEDS_QUOTES.matcher(text).find())
        ? '"' + text.replace("\"", "\"\"") + '"'
        : text;
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
