package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The columns of one file, as they travel between the tasks of {@link Convert}.
 *
 * @param row a record of the file's columns, and of its folders'
 * @param notedFolders the columns of its folders whose types the file notes
 * @param folderTexts the other columns that only its folders give it
 * @param mismatches the columns with a value that the type of the replaced table does not hold
 * @param spellings by column
 */
record FileColumns(
    Column row,
    String path,
    Source source,
    List<String> notedFolders,
    List<String> folderTexts,
    List<String> mismatches,
    Map<String, Spellings> spellings) {

  /** Where the types come from. */
  enum Source {
    DECLARED,
    JSON,
    CSV,
    /** CSV without a row. */
    HEADER
  }

  private static final int PATH_AT = 5;

  /** The row comes first, so that it can be read as a {@link Column}. */
  String toJson() {
    List<Object> plain = new ArrayList<>(row.toPlain());
    Map<String, Object> spelt = new TreeMap<>();
    spellings.forEach((column, own) -> spelt.put(column, own.toPlain()));
    // The two empty places keep the others where unfinished jobs have them.
    plain.addAll(
        List.of(
            path,
            source.name(),
            Map.of(),
            List.of(),
            notedFolders,
            folderTexts,
            mismatches,
            spelt));
    return PlainText.json(plain);
  }

  static FileColumns parse(String text) {
    JsonValue json = JsonValue.parse(text);
    if (json.get(PATH_AT).isNull()) {
      return new FileColumns(
          Column.parse(json), "", Source.DECLARED, List.of(), List.of(), List.of(), Map.of());
    }
    Map<String, Spellings> spellings = new TreeMap<>();
    JsonValue spelt = json.get(PATH_AT + 7);
    if (!spelt.isNull()) {
      spelt.asMap().forEach((column, own) -> spellings.put(column, Spellings.parse(own)));
    }
    return new FileColumns(
        Column.parse(json),
        json.get(PATH_AT).asString(),
        Source.valueOf(json.get(PATH_AT + 1).asString()),
        names(json.get(PATH_AT + 4)),
        names(json.get(PATH_AT + 5)),
        names(json.get(PATH_AT + 6)),
        spellings);
  }

  private static List<String> names(JsonValue list) {
    return list.isNull() ? List.of() : list.asList().stream().map(JsonValue::asString).toList();
  }

  boolean isOfJob() {
    return path.matches("(?s).*/part-[mr]-[^/]*");
  }

  /** Those that do not stand in the names of its folders. */
  List<Column> own() {
    Set<String> ofFolders = FolderColumns.of(path).keySet();
    return row.children().stream().filter(column -> !ofFolders.contains(column.name())).toList();
  }
}
