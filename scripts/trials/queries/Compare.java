import java.math.BigDecimal;
import java.sql.*;
import java.util.*;

/**
 * Has DuckDB run the queries, and read Troupe's results. The first argument is the folder of the
 * tables, and each other names a query and the folder of its result.
 */
public class Compare {
  private static final double MEAN_TOLERANCE = 1e-6;

  public static void main(String[] args) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = connection.createStatement()) {
      for (String name : List.of(args).subList(1, args.length)) {
        Queries.Query query = Queries.ALL.get(name);
        for (String table : query.tables()) {
          sql.execute("CREATE OR REPLACE VIEW " + table + " AS " + from(args[0] + "/" + table));
        }
        List<Object> wanted = cells(sql, query.sql());
        List<Object> got = cells(sql, from(name));
        boolean equal = !wanted.isEmpty() && got.size() == wanted.size();
        for (int i = 0; equal && i < got.size(); i++) {
          equal = agree(got.get(i), wanted.get(i));
        }
        if (!equal) {
          throw new AssertionError(name + " is " + got + ", but DuckDB says " + wanted);
        }
        System.out.println(name + ": DuckDB's " + got.size() + " values, in their order");
      }
    }
  }

  private static String from(String folder) {
    return "FROM '" + folder.replace("'", "''") + "/*.parquet'";
  }

  private static List<Object> cells(Statement sql, String query) throws SQLException {
    List<Object> cells = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery(query)) {
      while (rows.next()) {
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
          cells.add(rows.getObject(column));
        }
      }
    }
    return cells;
  }

  /** Only means are doubles. */
  private static boolean agree(Object got, Object wanted) {
    if (got instanceof Double a && wanted instanceof Double b) {
      return Math.abs(a - b) <= MEAN_TOLERANCE;
    }
    if (got instanceof BigDecimal a && wanted instanceof BigDecimal b) {
      return a.compareTo(b) == 0;
    }
    return Objects.equals(got, wanted);
  }
}
