package dev.troupe.aurora.differential;

import dev.troupe.aurora.differential.Work.Argument;
import dev.troupe.aurora.differential.Work.Step;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;

/** Runs steps through pgjdbc, or on native SQLite. */
final class JdbcClient {
  private JdbcClient() {}

  /** pgjdbc takes the zone of its login and of its timestamps from the JVM. */
  static List<Answer> run(String url, List<Step> steps) throws SQLException {
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone(Work.ZONE));
    try {
      return answers(url, steps);
    } finally {
      TimeZone.setDefault(before);
    }
  }

  private static List<Answer> answers(String url, List<Step> steps) throws SQLException {
    List<Answer> answers = new ArrayList<>();
    try (Connection db = DriverManager.getConnection(url)) {
      for (Step step : steps) {
        try (PreparedStatement sql = db.prepareStatement(step.sql().replaceAll("\\$\\d+", "?"))) {
          for (int i = 0; i < step.arguments().size(); i++) {
            sql.setObject(i + 1, value(step.arguments().get(i), url.startsWith("jdbc:sqlite")));
          }
          answers.add(
              sql.execute()
                  ? rows(sql.getResultSet())
                  : new Answer(List.of(), sql.getUpdateCount(), List.of(), null, null));
          if (sql.getWarnings() != null) {
            answers.set(
                answers.size() - 1,
                new Answer(null, 0, null, "only a warning", sql.getWarnings().getMessage()));
          }
        } catch (SQLException e) {
          answers.add(new Answer(null, 0, null, "" + e.getSQLState(), e.getMessage()));
        }
      }
    }
    return answers;
  }

  private static Object value(Argument argument, boolean sqlite) {
    String text = argument.text();
    return switch (argument.kind()) {
      case NULL -> null;
      case INTEGER -> Long.valueOf(text);
      case REAL -> Double.valueOf(text);
      case DECIMAL -> sqlite ? Double.valueOf(text) : new BigDecimal(text);
      case TEXT -> text;
      case BYTES -> HexFormat.of().parseHex(text);
      case BOOLEAN -> Boolean.valueOf(text);
      case DATE -> sqlite ? text : Date.valueOf(text);
      case TIME -> sqlite ? text : Time.valueOf(text);
      case INSTANT ->
          sqlite ? text.replace("Z", "").replace('T', ' ') : Timestamp.from(Instant.parse(text));
      case LOCAL -> sqlite ? text : Timestamp.valueOf(text.replace('T', ' '));
      case UUID -> sqlite ? text : UUID.fromString(text);
    };
  }

  private static Answer rows(ResultSet rows) throws SQLException {
    List<String> types = new ArrayList<>();
    for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
      types.add("" + rows.getMetaData().getColumnType(i));
    }
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      for (int i = 1; i <= types.size(); i++) {
        values.add(
            tagged(
                rows.getObject(i) instanceof java.util.Date
                    ? rows.getString(i)
                    : rows.getObject(i)));
      }
    }
    return new Answer(values, values.size() / types.size(), types, null, null);
  }

  private static String tagged(Object value) {
    if (value instanceof byte[] bytes) {
      return "bytes " + HexFormat.of().formatHex(bytes);
    } else if (value instanceof Boolean truth) {
      return truth ? "number 1" : "number 0";
    }
    return value == null ? "null" : (value instanceof Number ? "number " : "text ") + value;
  }
}
