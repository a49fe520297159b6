package dev.troupe.mapreduce.task.table;

/** A value does not fit its column. */
public final class BadValue extends IllegalArgumentException {
  private static final long serialVersionUID = 1;
  private static final int LONGEST_SHOWN = 60;

  private final String column;
  private final String problem;

  public BadValue(String problem) {
    this("", problem);
  }

  /** The problem continues a sentence that begins with the value. */
  public static BadValue of(Object value, String problem) {
    return new BadValue("'" + shortened(PlainText.of(value), LONGEST_SHOWN) + "' " + problem);
  }

  private BadValue(String column, String problem) {
    super(column.isEmpty() ? problem : "column " + column + ": " + problem);
    this.column = column;
    this.problem = problem;
  }

  /** The same, seen from the column or record that has the value. */
  public BadValue in(String outer) {
    return new BadValue(column.isEmpty() ? outer : outer + "." + column, problem);
  }

  BadValue followedBy(String advice) {
    return new BadValue(column, problem + advice);
  }

  public static String shortened(String text, int max) {
    String shown =
        text.length() > max ? text.substring(0, text.offsetByCodePoints(max, -1)) + "..." : text;
    return shown.replaceAll("[\\p{Cc}\\p{Cs}]", " ");
  }
}
