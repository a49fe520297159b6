package dev.troupe.mapreduce.task.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.PlainText;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.regex.Pattern;

/** Writes JSON Lines, or CSV with a header (RFC 4180, with LF as the line end). */
final class TextRowWriter implements RowWriter {
  /** Also the other usual separators, from which readers guess the file's own. */
  private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;|\t\r\n]|^[\\s#]|\\s$|^$");

  private final boolean csv;
  private final List<String> labels;
  private final Writer out;
  private final StringBuilder line = new StringBuilder();

  TextRowWriter(OutputKind kind, List<String> names, OutputStream bytes) throws IOException {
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
      if (csv) {
        // Readers pass over a blank line.
        line.append(i == 0 ? "" : ",")
            .append(field(row.length == 1 && row[0] == null ? "" : row[i]));
      } else {
        line.append(i == 0 ? '{' : ',').append(labels.get(i)).append(PlainText.json(row[i]));
      }
    }
    try {
      out.append(line.append(csv ? "\n" : "}\n"));
    } catch (CharacterCodingException e) {
      throw BadValue.of(line, "has half a character");
    }
  }

  private static String field(Object value) {
    if (value == null) {
      return "";
    }
    String text = PlainText.of(value);
    return !(value instanceof Number) && NEEDS_QUOTES.matcher(text).find()
        ? '"' + text.replace("\"", "\"\"") + '"'
        : text;
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
