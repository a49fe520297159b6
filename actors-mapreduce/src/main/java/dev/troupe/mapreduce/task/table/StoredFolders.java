package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The columns that name a table's folders and that its files store too, as those of polars do.
 *
 * @param places the index of each among a file's columns
 */
public record StoredFolders(SortedMap<String, Integer> places) {
  /** With this parameter a job's files store them as well. */
  public static final String PARAMETER = "job.output.stored-folders";

  public static StoredFolders of(Map<String, String> parameters) {
    SortedMap<String, Integer> places = new TreeMap<>();
    JsonValue.parse(parameters.getOrDefault(PARAMETER, "{}"))
        .asMap()
        .forEach((name, place) -> places.put(name, Math.toIntExact(place.asLong())));
    return new StoredFolders(places);
  }

  public String toParameter() {
    return PlainText.json(places);
  }

  /** The columns of a file, in their order. */
  public List<String> inFile(List<String> columns, List<String> folders) {
    List<String> all = new ArrayList<>(columns);
    all.removeAll(folders);
    places.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEachOrdered(one -> all.add(Math.min(one.getValue(), all.size()), one.getKey()));
    return all;
  }

  /** Refuses a row of this file whose value is not its folder's, as a copy would move that row. */
  Consumer<Object[]> check(String file, List<Column> columns) {
    Map<String, String> ofFolders = FolderColumns.of(file, columns);
    Map<Integer, String> expected = new HashMap<>();
    places
        .keySet()
        .forEach(name -> expected.put(ColumnNames.of(columns).indexOf(name), ofFolders.get(name)));
    return row ->
        expected.forEach(
            (place, text) -> {
              String stored = FolderColumns.text(row[place]);
              if (!Objects.equals(stored, text)) {
                throw new InvalidJobException(
                    "%s stores %s=%s, which is not what its folder says, so nothing was changed"
                        .formatted(file, columns.get(place).name(), stored));
              }
            });
  }
}
