package dev.troupe.mapreduce.task.table;

import java.text.Normalizer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Matches names. An exact match wins; else {@code orderId} also finds {@code Order ID} and {@code
 * order_id}.
 */
public final class ColumnNames {
  private ColumnNames() {}

  public static List<String> of(List<Column> columns) {
    return columns.stream().map(Column::name).toList();
  }

  static String folded(String name) {
    String composed = Normalizer.normalize(name, Normalizer.Form.NFC);
    StringBuilder letters = new StringBuilder();
    for (int i = 0; i < composed.length(); i++) {
      char c = composed.charAt(i);
      if ("_-. \u00a0\t\r\n()".indexOf(c) < 0) {
        letters.append(Character.toLowerCase(c));
      }
    }
    return letters.toString();
  }

  public static boolean haveOneInCommon(List<String> some, List<String> others) {
    Set<String> folded = some.stream().map(ColumnNames::folded).collect(Collectors.toSet());
    return others.stream().map(ColumnNames::folded).anyMatch(folded::contains);
  }

  /** The name's index, or -1. Throws a {@link BadValue} if several match. */
  public static int find(List<String> names, String wanted) {
    boolean exact = names.contains(wanted);
    List<String> among = exact ? names : names.stream().map(ColumnNames::folded).toList();
    String name = exact ? wanted : folded(wanted);
    int first = among.indexOf(name);
    int last = among.lastIndexOf(name);
    if (first != last) {
      throw new BadValue(
              "both '%s' and '%s' have this name".formatted(names.get(first), names.get(last)))
          .in(wanted);
    }
    return first;
  }

  /**
   * Likewise among a file's own columns. They win over its folders, but one that is only like the
   * name does not win over a folder that has it: {@code id} is not {@code _id=7}.
   */
  public static int findInFile(List<String> names, Set<String> folders, String wanted) {
    return folders.contains(wanted) && names.stream().noneMatch(wanted::equalsIgnoreCase)
        ? -1
        : find(names, wanted);
  }

  public static BadValue missing(String wanted, List<String> names) {
    return new BadValue(
            "there is no such column among %s; name it with @ColumnName, or make it an Optional if it may be missing"
                .formatted(BadValue.shortened(names.toString(), 400)))
        .in(wanted);
  }
}
