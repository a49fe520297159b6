package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The form of a table's files.
 *
 * @param format as messages name it
 * @param folders the columns that name folders, the outermost first
 * @param columns with or without those; empty if they are unknown, as in JSON
 */
record Layout(String format, List<String> folders, Optional<List<Column>> columns) {
  static final String CSV = "CSV";
  static final String JSON = "JSON";
  static final String TEXT = "text or pairs";

  static String formatOf(JobSpec writer) {
    return switch (OutputKinds.table(writer).map(OutputKind::name).orElse("")) {
      case "" -> TEXT;
      case "CSV" -> CSV;
      case "JSON_LINES" -> JSON;
      default -> BinaryFormat.PARQUET;
    };
  }

  static String formatOf(String path, byte[] head) {
    String name = path.toLowerCase(Locale.ROOT).replaceFirst("\\.(gz|zst|bz2|lz4)$", "");
    if (name.endsWith(".csv")) {
      return CSV;
    }
    return BinaryFormat.nameOf(head)
        .orElse(name.matches("(?s).*\\.(json|jsonl|ndjson)") ? JSON : TEXT);
  }

  /**
   * Grows whenever a table gets a column, or a column its type. A run that keeps rows never lowers
   * it.
   */
  int width() {
    return width(columns.orElse(List.of()));
  }

  private static int width(List<Column> columns) {
    return columns.stream().mapToInt(one -> one.isUntyped() ? 1 : 2 + width(one.children())).sum();
  }

  /** The type of a column that names folders, if the files note it. */
  Optional<Column.Kind> kindOfFolder(String name) {
    return columns.orElse(List.of()).stream()
        .filter(one -> one.name().equals(name))
        .map(Column::kind)
        .findFirst();
  }
}
