package dev.troupe.mapreduce.task.table;

import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rules for a {@link Column#placeholder} at any depth. Readers expect one type in all files, so
 * a placeholder takes only text until its table is rewritten.
 */
public final class Placeholders {

  private Placeholders() {}

  /** The column as other programs see it. */
  public static Column asStrings(Column column) {
    return column.isPlaceholder()
        ? Column.of(column.name(), Kind.STRING)
        : column.children().isEmpty()
            ? column
            : Column.of(
                column.name(),
                column.kind(),
                column.children().stream().map(Placeholders::asStrings).toList());
  }

  /**
   * Why a run may not add its values to the table's column.
   *
   * @param path the column's name, with dots that lead into records
   * @param chosen tells the paths whose types the user has named
   */
  static Optional<String> misfit(String path, Column table, Column run, Predicate<String> chosen) {
    if (chosen.test(path) || run.kind() == Kind.STRING) {
      return Optional.empty();
    } else if (table.isPlaceholder()) {
      return Optional.of(advice(path, run));
    } else if (table.kind() != run.kind()) {
      return Optional.empty();
    }
    return IntStream.range(0, run.children().size())
        .mapToObj(
            i ->
                run.kind() != Kind.RECORD
                    ? misfit(path, table.child(i), run.child(i), chosen)
                    : ChosenTypes.namesake(table, run.child(i).name())
                        .flatMap(
                            field ->
                                misfit(path + "." + field.name(), field, run.child(i), chosen)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Tells the user how the placeholder at this path gets the run's type. */
  public static String advice(String path, Column run) {
    String type =
        run.kind() == Kind.DATE_TIME
            ? "timestamp"
            : run.kind() == Kind.DECIMAL
                ? "decimal(%s,%s)".formatted(run.precision(), run.scale())
                : run.kind().name().toLowerCase(Locale.ROOT);
    String remedy =
        run.children().isEmpty()
            ? "retype it with `mr convert --mode replace-all --type '%s=%s' TABLE TABLE`"
                .formatted(path, type)
            : "add this input with `mr convert --mode replace-all --like TABLE TABLE INPUT TABLE`";
    return ("the column %s has values of the type %s now, but the table stores it as strings, since it began without a value;"
            + " %s (and --to delta for Delta Lake)")
        .formatted(path, type, remedy);
  }
}
