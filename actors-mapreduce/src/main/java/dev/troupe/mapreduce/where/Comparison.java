package dev.troupe.mapreduce.where;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.BadValue;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One condition, such as {@code day>=2026-12-01}, before its value has a type.
 *
 * @param value null if the operator takes none
 */
public record Comparison(String column, Operator operator, String value) {

  private static final String REST =
      "(?is)(\\s*)(<=|>=|!=|<>|=|<|>)(.*)|\\s+is\\s+(not\\s+)?null\\s*";
  private static final Pattern AFTER_COLUMN = Pattern.compile(REST);
  private static final Pattern WHOLE = Pattern.compile("(?s)(.+?)(?:" + REST + ")");

  /** Habits of SQL. Taken for a text, they would make a bound match rows that it should not. */
  private static final Pattern NO_BOUND =
      Pattern.compile("(?is)|'.*'|\".*\"|.*\\s(and|or)\\s.*([<>=]|\\snull).*");

  /** With its spelling. */
  public enum Operator {
    EQUAL("="),
    MISSING("is null"),
    UNEQUAL("!="),
    PRESENT("is not null"),
    LESS("<"),
    AT_MOST("<="),
    GREATER(">"),
    AT_LEAST(">=");

    private final String sign;

    Operator(String sign) {
      this.sign = sign;
    }

    /** Whether a column's conditions with such operators are alternatives. */
    boolean isAlternative() {
      return this == EQUAL || this == MISSING;
    }

    boolean orders() {
      return compareTo(LESS) >= 0;
    }
  }

  /** Whether the text is a condition on a column of any name. */
  public static boolean isOne(String text) {
    return WHOLE.matcher(text).matches();
  }

  /** Says that a text is none. */
  public static String usage(String text) {
    return "--where takes a column, one of = != < <= > >= and a value, as in customer=17, or 'COLUMN is [not] null', not '%s'"
        .formatted(text);
  }

  /**
   * Parses a condition on one of these columns, whose names may have any characters.
   *
   * @param lack says what is wrong with another column, and ends before its name
   */
  public static Comparison parse(String text, List<String> columns, String lack) {
    for (String column :
        columns.stream().sorted(Comparator.comparing(String::length).reversed()).toList()) {
      if (text.startsWith(column)) {
        Matcher rest = AFTER_COLUMN.matcher(text.substring(column.length()));
        if (rest.matches()) {
          return of(text, column, rest);
        }
      }
    }
    Matcher other = WHOLE.matcher(text);
    throw new InvalidJobException(
        other.matches()
            ? "%s '%s', only %s"
                .formatted(lack, other.group(1), BadValue.shortened(columns.toString(), 400))
            : usage(text));
  }

  private static Comparison of(String text, String column, Matcher rest) {
    if (rest.group(2) == null) {
      return new Comparison(
          column, rest.group(4) == null ? Operator.MISSING : Operator.PRESENT, null);
    }
    String sign = rest.group(2).replace("<>", "!=");
    Operator operator =
        Stream.of(Operator.values()).filter(one -> one.sign.equals(sign)).findFirst().orElseThrow();
    boolean exact = operator == Operator.EQUAL && rest.group(1).isEmpty();
    String value = exact ? rest.group(3) : rest.group(3).strip();
    if (!exact && NO_BOUND.matcher(value).matches()) {
      throw new InvalidJobException(
          "the condition %s needs one value, without quotes; give each further condition its own --where"
              .formatted(text));
    }
    return new Comparison(column, operator, value);
  }
}
