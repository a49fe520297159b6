package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Parameters;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Columns in the names of folders, such as {@code day=2026-12-01}, as Hive and Spark spell them.
 */
public final class FolderColumns {
  /** A job with this parameter writes to a table of Delta Lake whose folders have ISO 8601. */
  public static final String ISO_TIMES = "job.output.iso-folders";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final String MISSING = "__HIVE_DEFAULT_PARTITION__";
  private static final Pattern ESCAPED = Pattern.compile("(?:%\\p{XDigit}{2})++");

  /** Readers skip a name that begins with _ or a dot, and DuckDB takes NULL for a missing value. */
  private static final Pattern SPECIAL =
      Pattern.compile("[\\p{Cntrl}\"#%'*/:=?\\\\{}\\[\\]^]|^[_.]|^(?i:n(?=ull$))");

  private static final Pattern SPECIAL_IN_URLS = Pattern.compile("[^\\w.~-]|" + SPECIAL.pattern());

  /** In a name that has Hive's escapes already. */
  private static final Pattern LEFT_BY_HIVE = Pattern.compile("[^\\w.~%=-]");

  private static final int LONGEST_NAME = 255;

  private FolderColumns() {}

  /** The values in a file's path, by column; null for a missing one. */
  public static Map<String, String> of(String path) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String folder : path.substring(0, path.lastIndexOf('/') + 1).split("/", -1)) {
      int mark = folder.indexOf('=');
      if (mark > 0) {
        String value = folder.substring(mark + 1);
        values.put(
            unescaped(folder.substring(0, mark)), value.equals(MISSING) ? null : unescaped(value));
      }
    }
    return values;
  }

  /**
   * Likewise, but a value that fits the type of one of these columns has Troupe's {@link #text}, so
   * that {@code 1.50} and {@code 1.5} of a decimal are equal.
   */
  public static Map<String, String> of(String path, List<Column> typed) {
    Map<String, String> values = of(path);
    for (Column column : typed) {
      String text = values.get(column.name());
      if (text != null && !column.isUntyped()) {
        Scalars scalars = new Scalars(new Parameters(Map.of()), Rows.Syntax.FOLDER);
        try {
          values.put(column.name(), text(scalars.convert(text, column.kind())));
        } catch (BadValue otherType) {
          // It is equal only to the same text.
        }
      }
    }
    return values;
  }

  /** A plain value as a folder's name has it, without escapes; null for a missing one. */
  static String text(Object value) {
    return value == null
        ? null
        : PlainText.of(value instanceof BigDecimal number ? number.stripTrailingZeros() : value);
  }

  /** The values in the unbroken run of such names that ends a folder's path. */
  static Map<String, String> atEndOf(String folder) {
    String[] names = folder.split("/", -1);
    int first = names.length;
    while (first > 0 && names[first - 1].indexOf('=') > 0) {
      first--;
    }
    return of(String.join("/", List.of(names).subList(first, names.length)) + "/");
  }

  /** Equal for the texts that readers take for one number, truth value or time. */
  public static String looseValue(String value) {
    if (value == null || value.matches("NULL|(?i:true|false)")) {
      return String.valueOf(value).toLowerCase(Locale.ROOT);
    } else if (value.matches("-?\\d{1,40}(\\.\\d{1,40})?")) {
      return new BigDecimal(value).stripTrailingZeros().toPlainString();
    } else if (value.matches("\\d{4}[-/]\\d\\d?[-/]\\d\\d?")) {
      return value.replaceAll("[-/]0?", "-");
    }
    return value.matches("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+Z?")
        ? value.replaceAll("\\D", "").replaceAll("0+$", "") + "T"
        : "'" + value;
  }

  /** The folder for a plain value. */
  public static String name(String column, Object value) {
    return name(column, value, SPECIAL);
  }

  /**
   * As deltalake spells it. polars finds no other name of a table's file through S3, and takes the
   * form of all times from one folder.
   */
  public static String nameForUrls(String column, Object value, boolean isoTimes) {
    boolean time = value instanceof Instant || value instanceof LocalDateTime;
    return name(
        column, time && !isoTimes ? TIME.format((TemporalAccessor) value) : value, SPECIAL_IN_URLS);
  }

  private static String name(String column, Object value, Pattern special) {
    String text = text(value);
    String name =
        escaped(column, special) + "=" + (text == null ? MISSING : escaped(text, special));
    if ("".equals(text)) {
      throw new BadValue(
              "an empty string cannot name a folder, but an empty Optional can; -D csv.null=, reads CSV's \"\" as missing")
          .in(column);
    } else if (name.getBytes(UTF_8).length > LONGEST_NAME) {
      throw BadValue.of(value, "is too long for a folder's name").in(column);
    }
    return name;
  }

  /** Whether a name escapes what Hive leaves as it is, as Arrow, polars and DuckDB do. */
  public static boolean isEscapedAsUrl(String name) {
    return name.indexOf('=') > 0
        && ESCAPED
            .matcher(name)
            .results()
            .map(run -> SPECIAL.matcher(unescaped(run.group())).replaceAll(""))
            .anyMatch(LEFT_BY_HIVE.asPredicate());
  }

  /** One of Troupe's names as those programs write it, unless that would be too long. */
  public static String escapedAsUrl(String name) {
    String longer = escaped(name, LEFT_BY_HIVE);
    return name.indexOf('=') > 0 && longer.length() <= LONGEST_NAME ? longer : name;
  }

  private static String escaped(String text, Pattern special) {
    HexFormat hex = HexFormat.of().withPrefix("%").withUpperCase();
    return special.matcher(text).replaceAll(found -> hex.formatHex(found.group().getBytes(UTF_8)));
  }

  /** Decodes each run of escapes such as {@code %20} as UTF-8. */
  public static String unescaped(String text) {
    return ESCAPED
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    new String(HexFormat.of().parseHex(found.group().replace("%", "")), UTF_8)));
  }
}
