package dev.troupe.mapreduce.task.input.csv;

import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.table.ColumnNames;
import java.util.List;
import java.util.Optional;

/**
 * Watches the rows below a header. It refuses a header that looks like data or a title, unless the
 * job's record or {@code csv.header=true} vouches for it.
 */
final class CsvHeader {

  private static final String HOW_TO_CONFIRM = ", and -D csv.header=true takes it for the header";

  private static final String SKIPPED = "repeated headers skipped";

  private final List<String> names;
  private final String place;
  private final String repeated;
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
      List<String> names,
      CsvOptions options,
      Optional<String> place,
      Optional<List<String>> components,
      BadInput bad) {
    this.names = names;
    this.place = place.orElse("");
    this.bad = bad;
    boolean confirmed =
        !options.doubtsHeader()
            || components.filter(own -> ColumnNames.haveOneInCommon(own, names)).isPresent();
    repeated = options.repeated();
    check = confirmed || place.isEmpty() ? null : new CsvHeaderCheck(names);
  }

  /** Takes the row that {@code lines} has; false if it is to be left out. */
  boolean admits(List<String> fields, CsvLines lines) {
    if (!repeated.equals("data") && isRepeated(fields)) {
      if (repeated.equals("skip")) {
        bad.count(SKIPPED);
      } else {
        bad.found(
            lines.place(),
            "this row repeats the header, as in files that were joined; -D %s=skip leaves it out, and =data reads it"
                .formatted(CsvOptions.REPEATED));
      }
      return false;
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
      String field = fields.get(i);
      if (!names.get(i).equals((i == 0 ? field.replace("\ufeff", "") : field).strip())) {
        return false;
      }
    }
    return true;
  }

  boolean hasDecided() {
    return check == null;
  }

  /** Decides by the rows so far. */
  void decide() {
    Optional<String> doubt = check == null ? Optional.empty() : check.doubt();
    check = null;
    if (doubt.isPresent()) {
      throw bad.failure(place, doubt.get() + HOW_TO_CONFIRM);
    }
  }
}
