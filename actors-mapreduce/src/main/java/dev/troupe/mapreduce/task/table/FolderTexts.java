package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Keeps strings in the names of folders from being taken for the values that they look like. */
final class FolderTexts {
  private static final Pattern FRACTION = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

  /** By column, each number with its spelling. */
  private final Map<String, Map<BigDecimal, String>> spellings = new HashMap<>();

  private final Set<String> strings = new HashSet<>();

  void add(FileColumns file) {
    // Jobs write a number in its shortest form.
    boolean ofJob = file.isOfJob();
    FolderColumns.of(file.path())
        .forEach(
            (column, text) -> {
              if (!file.folderTexts().contains(column)) {
                return;
              }
              Map<BigDecimal, String> known =
                  spellings.computeIfAbsent(column, name -> new HashMap<>());
              if (text != null && FRACTION.matcher(text).matches()) {
                BigDecimal number = new BigDecimal(text).stripTrailingZeros();
                if (!text.equals(
                    known.computeIfAbsent(number, first -> ofJob ? first.toPlainString() : text))) {
                  strings.add(column);
                }
              }
            });
  }

  boolean has(String column) {
    return spellings.containsKey(column);
  }

  /** Keeps {@code app=1.1} and {@code app=1.10} apart. */
  Column applyTo(Column row) {
    return Column.row(
        row.children().stream()
            .map(
                one ->
                    strings.contains(one.name()) ? Column.of(one.name(), Column.Kind.STRING) : one)
            .toList());
  }

  /**
   * Refuses a text that would get another spelling in a table that notes no type of its folders.
   * That table may hold 1.1 and 1.10, or true and TRUE, as two strings.
   */
  static void checkSpelling(Column column, String text, Object value, Scalars source) {
    boolean doubtful =
        value instanceof Number
            || value instanceof Boolean
            || (value instanceof LocalDate && source.times.tryOwnFormats(text) == null);
    if (doubtful
        && !FolderColumns.name(column.name(), value)
            .equals(FolderColumns.name(column.name(), Scalars.trimmed(text).replace(',', '.')))) {
      throw new InvalidJobException(
          ("'%s' would go to the folder %s, but the table does not say whether %s is a string;"
                  + " name its type, as with --type %<s=string or --type %<s=%s")
              .formatted(
                  text,
                  FolderColumns.name(column.name(), value),
                  column.name(),
                  column.kind().name().toLowerCase(Locale.ROOT)));
    }
  }
}
