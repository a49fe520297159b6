package dev.troupe.aurora.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of sqllogictest, with the records that are meant for SQLite. */
final class LogicScript {
  private static final Pattern NUMBER =
      Pattern.compile(" *(-?[0-9]+(\\.[0-9]*)?([eE][-+]?[0-9]+)?)");

  /** Such as {@code query IT rowsort} or {@code statement ok}, with its SQL and its values. */
  private record Check(List<String> head, String sql, List<String> expected) {}

  private final List<Check> checks = new ArrayList<>();

  LogicScript(String text) {
    for (String record : text.replace("\r", "").split("\n\\s*\n", -1)) {
      List<String> lines = record.strip().lines().filter(line -> !line.startsWith("#")).toList();
      boolean wanted = true;
      for (; !lines.isEmpty() && lines.get(0).matches("(skipif|onlyif) .*"); ) {
        String[] words = lines.get(0).split(" +", 3);
        wanted &= words[0].equals("onlyif") == words[1].equals("sqlite");
        lines = lines.subList(1, lines.size());
      }
      if (!wanted || lines.isEmpty() || lines.get(0).startsWith("hash-threshold")) {
        continue;
      } else if (lines.get(0).startsWith("halt")) {
        break;
      }
      int bar = lines.contains("----") ? lines.indexOf("----") : lines.size();
      checks.add(
          new Check(
              List.of(lines.get(0).split(" +")),
              String.join("\n", lines.subList(1, bar)),
              lines.subList(Math.min(bar + 1, lines.size()), lines.size())));
    }
  }

  int size() {
    return checks.size();
  }

  /** What has failed, by the record's number. Leaves the database empty. */
  Map<Integer, String> run(Connection database) throws SQLException, NoSuchAlgorithmException {
    Map<Integer, String> failures = new LinkedHashMap<>();
    try (Statement statement = database.createStatement()) {
      statement.setEscapeProcessing(false);
      for (int i = 0; i < checks.size(); i++) {
        Check check = checks.get(i);
        boolean mustFail = check.head().get(1).equals("error");
        try {
          List<String> found = answer(statement, check);
          if (mustFail || !found.equals(check.expected())) {
            failures.put(i, check.sql() + " gives " + found + ", not " + check.expected());
          }
        } catch (SQLException e) {
          if (!mustFail) {
            failures.put(i, check.sql() + " gives " + e.getMessage());
          }
        }
      }
      String drops =
          "SELECT 'DROP ' || type || ' ' || name FROM sqlite_schema"
              + " WHERE type IN ('view', 'table') AND name NOT LIKE 'sqlite%'";
      for (String[] drop : rows(statement, drops, "T")) {
        statement.execute(drop[0]);
      }
    }
    return failures;
  }

  private static List<String> answer(Statement statement, Check check)
      throws SQLException, NoSuchAlgorithmException {
    if (check.head().get(0).equals("statement")) {
      statement.execute(check.sql());
      return List.of();
    }
    List<String[]> rows = rows(statement, check.sql(), check.head().get(1));
    if (check.head().contains("rowsort")) {
      rows.sort(Arrays::compare);
    }
    List<String> values = new ArrayList<>(rows.stream().flatMap(Arrays::stream).toList());
    if (check.head().contains("valuesort")) {
      values.sort(null);
    }
    if (check.expected().size() != 1 || !check.expected().get(0).contains(" values hashing to ")) {
      return values;
    }
    MessageDigest hash = MessageDigest.getInstance("MD5");
    values.forEach(value -> hash.update((value + "\n").getBytes(UTF_8)));
    return List.of(values.size() + " values hashing to " + HexFormat.of().formatHex(hash.digest()));
  }

  private static List<String[]> rows(Statement statement, String sql, String types)
      throws SQLException {
    List<String[]> rows = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(sql)) {
      while (result.next()) {
        String[] row = new String[types.length()];
        for (int i = 0; i < row.length; i++) {
          row[i] = shown(result.getString(i + 1), types.charAt(i));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /**
   * As an integer, a real number or text. Like SQLite, it takes the number that a text begins with.
   */
  private static String shown(String value, char type) {
    if (value == null) {
      return "NULL";
    } else if (type == 'T') {
      return value.isEmpty() ? "(empty)" : value.replaceAll("[^ -~]", "@");
    }
    Matcher start = NUMBER.matcher(value);
    BigDecimal number = start.lookingAt() ? new BigDecimal(start.group(1)) : BigDecimal.ZERO;
    return type == 'I'
        ? number.toBigInteger().toString()
        : number.setScale(3, RoundingMode.HALF_UP).toPlainString();
  }
}
