package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.table.ColumnNames;
import java.util.List;
import java.util.Optional;

/**
 * Watches a header that the job has not vouched for with {@code csv.header=true}. A doubt fails a
 * job that takes its columns from the file. One that names them in its code gets a warning, because
 * it may know better.
 */
final class CsvHeader {

  private static final String HOW_TO_CONFIRM = ", and -D csv.header=true takes it for the header";

  private final List<String> names;
  private final String place;
  private final boolean refuses;
  private final BadInput bad;

  /** Null once it has decided, or if there is nothing to decide. */
  private CsvHeaderCheck check;

  /**
   * Begins to watch.
   *
   * @param place of the header; none if another task reads the rows right below it
   * @param components of the job's record; none unless it reads a table
   */
  CsvHeader(
      List<String> names, Optional<String> place, Optional<List<String>> components, BadInput bad) {
    this.names = names;
    this.place = place.orElse("");
    this.bad = bad;
    boolean confirmed =
        components.filter(own -> ColumnNames.haveOneInCommon(own, names)).isPresent();
    refuses = components.isPresent() && !confirmed;
    check = confirmed || place.isEmpty() ? null : new CsvHeaderCheck(names);
  }

  /** Takes the row that {@code lines} has; false if it is to be left out. */
  boolean admits(List<String> fields, CsvLines lines) {
    if (isRepeated(fields)) {
      if (refuses) {
        bad.found(
            lines.place(),
            "this row repeats the header, as in files that were joined; -D csv.header=true reads it as data"
                + BadInput.HOW_TO_SKIP);
        return false;
      }
      bad.count(InputWarnings.REPEATED_HEADERS);
    } else if (check != null && check.add(fields, lines.text())) {
      decide();
    }
    return true;
  }

  private boolean isRepeated(List<String> fields) {
    if (names.size() < 2 || fields.size() != names.size()) {
      return false;
    }
    // Each of the joined files may have had a byte-order mark.
    for (int i = names.size() - 1; i >= 0; i--) {
      if (!names.get(i).equals(fields.get(i).replace("\ufeff", "").strip())) {
        return false;
      }
    }
    return true;
  }

  /** Decides by the rows so far. */
  void decide() {
    Optional<String> doubt = check == null ? Optional.empty() : check.doubt();
    check = null;
    if (doubt.isPresent() && refuses) {
      throw bad.failure(place, doubt.get() + HOW_TO_CONFIRM);
    } else if (doubt.isPresent()) {
      bad.count(InputWarnings.DOUBTFUL_HEADERS);
    }
  }
}
