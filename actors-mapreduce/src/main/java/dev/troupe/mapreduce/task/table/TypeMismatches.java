package dev.troupe.mapreduce.task.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the columns whose values do not all fit the types of the table that a run replaces. */
final class TypeMismatches {
  private final Column table;
  private final Map<String, Optional<Column>> types = new HashMap<>();
  private final Set<String> found = new TreeSet<>();

  TypeMismatches(FoundColumns model) {
    table =
        Column.row(
            Stream.concat(model.row().children().stream(), model.folders().children().stream())
                .toList());
  }

  /** Takes a row and the record that is its type. */
  void add(AnyRow row, Column type) {
    for (int i = 0; i < row.values().length; i++) {
      String name = row.columns().get(i).name();
      Optional<Column> wanted =
          types.computeIfAbsent(name, own -> ChosenTypes.namesake(table, own));
      if (wanted.isPresent() && !found.contains(name)) {
        try {
          var unused =
              new Conversion(row.sources().get(i), Conversion.Aim.FOUND)
                  .field(row.values()[i], ChosenTypes.like(type.child(i), wanted.get(), false));
        } catch (BadValue otherType) {
          found.add(name);
        }
      }
    }
  }

  List<String> found() {
    return List.copyOf(found);
  }
}
