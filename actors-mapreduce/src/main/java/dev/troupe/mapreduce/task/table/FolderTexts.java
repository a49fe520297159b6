package dev.troupe.mapreduce.task.table;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the columns in the names of an input's folders that only look like numbers. */
final class FolderTexts {
  private static final Pattern FRACTION = Pattern.compile("-?\\d{1,40}(\\.\\d{1,40})?");

  /** By column, each number with its spelling. */
  private final Map<String, Map<BigDecimal, String>> spellings = new HashMap<>();

  private final Set<String> strings = new HashSet<>();

  void add(FileColumns file) {
    // Jobs write a number in its shortest form.
    boolean ofJob = file.path().matches("(?s).*/part-[mr]-[^/]*");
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
}
