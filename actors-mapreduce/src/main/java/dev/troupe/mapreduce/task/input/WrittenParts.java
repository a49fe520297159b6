package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import dev.troupe.mapreduce.task.packing.CsvForm;
import dev.troupe.mapreduce.task.table.NumberParser;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells from the name of a job's output file how it was written, so that no reader guesses. */
public final class WrittenParts {

  private static final Pattern PART =
      Pattern.compile(
          "(?s)(?:.*/)?part-[mr]-\\d{5,}(?:-\\p{XDigit}{12}(?:-\\d+)?)?"
              + CsvForm.IN_NAME
              + "(\\.csv|\\.jsonl)?(?:\\.(?:gz|zst|bz2|lz4))?");

  private static final Map<String, String> OF_CSV =
      Map.of(CsvOptions.HEADER, "true", CsvOptions.QUOTE, "double", CsvOptions.REPEATED, "data");

  private static final Map<String, String> OF_TEXT =
      Map.of(
          CsvOptions.SEPARATOR,
          "tab",
          CsvOptions.QUOTE,
          CsvOptions.NONE,
          CsvOptions.UNEVEN,
          "true");

  /** The parameters that say how a file of CSV is written, and not what its values mean. */
  private static final Set<String> FORM =
      Set.of(
          CsvOptions.HEADER,
          CsvOptions.REPEATED,
          CsvOptions.SEPARATOR,
          CsvOptions.QUOTE,
          CsvOptions.ESCAPE,
          CsvOptions.SKIP_LINES,
          InputParameters.ENCODING,
          NumberParser.MARK);

  private WrittenParts() {}

  /**
   * Converts the values of a file. Where Troupe has chosen the separator, no point marks thousands.
   */
  public static Scalars scalars(String path, Parameters given, Rows.Syntax syntax) {
    Matcher name = PART.matcher(path);
    boolean known = syntax.isCsv() && name.matches() && name.group(1) != null;
    return new Scalars(parameters(path, given), known ? Rows.Syntax.CSV : syntax);
  }

  static boolean isPart(String path) {
    return PART.matcher(path).matches();
  }

  /** Whether the file is a job's text, and the reader has not said that this text is CSV. */
  public static boolean isText(String path, Parameters given) {
    Matcher name = PART.matcher(path);
    return name.matches()
        && name.group(3) == null
        && !given.asMap().containsKey(CsvOptions.HEADER)
        && !given.asMap().containsKey(CsvOptions.SEPARATOR);
  }

  /**
   * The parameters for reading this file as CSV. Those that the job was given are meant for its
   * other inputs if Troupe has written this one as CSV.
   */
  static Parameters parameters(String path, Parameters given) {
    Matcher name = PART.matcher(path);
    if (!name.matches()) {
      return given;
    }
    Map<String, String> all = new TreeMap<>();
    all.putAll(name.group(3) == null ? Map.of(CsvOptions.HEADER, "false") : OF_CSV);
    String separator = name.group(1);
    if (separator != null) {
      all.put(CsvOptions.SEPARATOR, CsvForm.separatorNamed(separator));
    } else if (name.group(2) != null) {
      all.put(CsvOptions.SEPARATOR, ",");
    }
    if (name.group(2) != null) {
      all.put(NumberParser.MARK, "comma");
    }
    if (isText(path, given) && !given.asMap().containsKey(CsvOptions.ESCAPE)) {
      all.putAll(OF_TEXT);
    }
    Map<String, String> told = new TreeMap<>(given.asMap());
    if (".csv".equals(name.group(3))) {
      told.keySet().removeAll(FORM);
    }
    all.putAll(told);
    return new Parameters(all);
  }
}
