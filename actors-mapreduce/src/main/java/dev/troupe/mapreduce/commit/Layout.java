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
}
