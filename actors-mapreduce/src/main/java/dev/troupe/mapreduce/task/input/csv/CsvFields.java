package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.Rows;
import java.util.BitSet;
import java.util.List;

/**
 * Reads what the quotes and spaces around a file's fields say about a table's values. The file's
 * first row shows the habits of its writer.
 */
public final class CsvFields {

  private static final String TRIM = "csv.trim";

  private final char separator;
  private final boolean unquoted;
  private final boolean backslash;
  private final boolean findsSpaces;

  /** Whether the writer quotes what needs no quotes, and so perhaps a missing value too. */
  private final boolean quotesFreely;

  private boolean trims;

  CsvFields(CsvOptions options, String trim, char separator, CsvRow first) {
    this.separator = separator;

    unquoted = options.quote() == CsvOptions.Quote.NONE;
    backslash = options.backslash();
    BitSet quoted = quoted(first);
    boolean needless = false;
    boolean spaced = false;
    for (int i = 0; i < first.fields().size(); i++) {
      String field = first.get(i);
      needless |= quoted.get(i) && field.matches("[^\",;|\\s#]([^\",;|\t\r\n]*[^\",;|\\s])?");
      spaced |= !quoted.get(i) && i > 0 && field.startsWith(" ") && !field.isBlank();
    }
    quotesFreely = needless;

    findsSpaces = trim.equals("auto");
    trims = trim.equals("true") || (findsSpaces && spaced && options.header());
  }

  public static String trim(Parameters parameters) {
    return parameters.choice(TRIM, "auto", "true", "false");
  }

  /** The row's fields, with {@link Rows.Quoted#EMPTY} for an empty text. */
  public Object[] values(CsvRow row) {
    List<String> fields = row.fields();
    Object[] values = fields.toArray();
    if (mayBeginToTrim() && isSpaced(row)) {
      trims = true;
    }
    if (!trims && !(fields.contains("") && row.text().contains("\"\""))) {
      return values;
    }
    BitSet quoted = quoted(row);
    boolean quotesAll = quotesFreely && quoted.cardinality() == values.length;
    for (int i = 0; i < values.length; i++) {
      if (!quoted.get(i)) {
        values[i] = trims ? trimmed(fields.get(i)) : values[i];
      } else if (fields.get(i).isEmpty() && !quotesAll) {
        values[i] = Rows.Quoted.EMPTY;
      }
    }
    return values;
  }

  boolean trims() {
    return trims;
  }

  boolean quotesFreely() {
    return quotesFreely;
  }

  /** Whether a row with a space behind each separator would change how later rows are read. */
  boolean mayBeginToTrim() {
    return findsSpaces && !trims;
  }

  /** Whether a space follows each separator. A single one may begin a text, so it needs two. */
  private boolean isSpaced(CsvRow row) {
    int spaces = 0;
    for (int i = 1; i < row.fields().size(); i++) {
      if (row.get(i).startsWith(" ")) {
        spaces++;
      } else if (!row.get(i).isEmpty()) {
        return false;
      }
    }
    return spaces > 1 && quoted(row).nextSetBit(1) < 0;
  }

  /** The parser has not seen the quotes of a field that begins with a space. */
  private Object trimmed(String field) {
    String text = field.strip();
    if (unquoted || text.length() < 2 || !text.startsWith("\"") || !text.endsWith("\"")) {
      return text;
    }
    return text.length() == 2
        ? Rows.Quoted.EMPTY
        : text.substring(1, text.length() - 1).replace("\"\"", "\"");
  }

  /** Which fields stand in quotes. */
  private BitSet quoted(CsvRow row) {
    BitSet quoted = new BitSet();
    String text = row.text();
    int field = 0;
    boolean begins = true;
    boolean within = false;
    int at = 0;
    while (!unquoted && at < text.length()) {
      char letter = text.charAt(at++);
      if (letter == '"' && (begins || quoted.get(field))) {
        quoted.set(field);
        within = !within;
      } else if (within && backslash && letter == '\\') {
        at++;
      }
      begins = letter == separator && !within;
      field += begins ? 1 : 0;
    }
    return quoted;
  }
}
