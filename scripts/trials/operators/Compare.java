import java.sql.*;
import java.util.*;

/** With a number, has DuckDB write so many sales. With a folder, compares its tables with SQL. */
public class Compare {
  private static final String ANTI =
      "FROM sales s WHERE NOT EXISTS (FROM customers c WHERE c.id = s.customer)";
  private static final String REGIONS = "(SELECT DISTINCT region FROM customers)";
  private static final String BY_SHOP = " OVER (PARTITION BY shop ORDER BY ";

  private static final Map<String, String> QUERIES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("semi", ANTI.replace("NOT ", "")),
              Map.entry("anti", ANTI),
              Map.entry(
                  "anti-by-two",
                  "FROM sales ANTI JOIN (FROM sales WHERE rating = 1) USING (customer, day)"),
              Map.entry(
                  "semi-broadcast", ANTI + " AND shop IN (SELECT shop FROM sales WHERE id < 1000)"),
              Map.entry("cross", "SELECT id, region FROM sales, " + REGIONS),
              Map.entry(
                  "cross-broadcast", "SELECT id, region FROM sales, " + REGIONS + " WHERE id < 1000"),
              Map.entry(
                  "row-number", "SELECT id, row_number()" + BY_SHOP + "rating DESC, id) FROM sales"),
              Map.entry("rank", "SELECT id, rank()" + BY_SHOP + "total DESC) FROM sales"),
              Map.entry(
                  "dense-rank",
                  "SELECT id, dense_rank()" + BY_SHOP + "rating, day DESC) FROM sales"),
              Map.entry(
                  "percentiles",
                  """
                  SELECT shop, round(median(total::double), 6), round(quantile_cont(id, 0.95), 6),
                    median(rating), quantile_disc(total, 0.07), quantile_disc(day, 0.5)
                  FROM sales GROUP BY shop"""),
              Map.entry(
                  "lists",
                  """
                  SELECT customer, list(rating ORDER BY rating), list(id ORDER BY day DESC, id),
                    list(DISTINCT shop ORDER BY shop),
                    list(rating ORDER BY rating) FILTER (rating IS NOT NULL)
                  FROM sales WHERE customer >= 1 GROUP BY customer""")));

  /** One shop has half of the sales, one customer a third, and each column has missing values. */
  private static final String TABLES =
      """
      COPY (SELECT i AS id,
          CASE WHEN i % 2 = 0 THEN 'main' WHEN i % 13 > 0 THEN 'é' || hash(i, 1) % 50 END AS shop,
          CASE WHEN i % 3 = 0 THEN 0 WHEN i % 11 > 0 THEN hash(i, 2) % (ROWS // 5) END::bigint AS customer,
          (((hash(i, 3) % 20000)::int - 500) * 0.01)::decimal(18, 2) AS total,
          nullif(hash(i, 4) % 6, 0)::int AS rating,
          DATE '2026-01-01' + (hash(i, 5) % 30)::int AS day
        FROM range(ROWS) t(i)) TO 'sales.parquet' (ROW_GROUP_SIZE 10000);
      COPY (SELECT CASE WHEN i % 9 > 0 THEN hash(i, 6) % (ROWS // 5) END::int AS id, 'r' || i % 3 AS region
        FROM range(ROWS // 5) t(i)) TO 'customers.parquet'""";

  public static void main(String[] args) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement sql = connection.createStatement()) {
      if (args[0].matches("\\d+")) {
        sql.execute(TABLES.replace("ROWS", args[0]));
        return;
      }
      sql.execute("CREATE VIEW sales AS FROM 'sales.parquet'");
      sql.execute("CREATE VIEW customers AS FROM 'customers.parquet'");
      for (var query : QUERIES.entrySet()) {
        String name = query.getKey();
        // DuckDB interpolates in doubles, so its last digit may be off.
        String columns =
            name.equals("percentiles")
                ? "* REPLACE (round(median, 6) AS median, round(p95, 6) AS p95)"
                : "*";
        sql.execute("CREATE OR REPLACE TABLE wanted AS " + query.getValue());
        sql.execute(
            "CREATE OR REPLACE TABLE got AS SELECT %s FROM '%s/%s/*.parquet'"
                .formatted(columns, args[0], name));
        long rows = count(sql, "FROM wanted");
        long missing = count(sql, "FROM wanted EXCEPT ALL FROM got");
        long wrong = count(sql, "FROM got EXCEPT ALL FROM wanted");
        if (rows == 0 || missing + wrong > 0) {
          throw new AssertionError(
              "%s lacks %s of DuckDB's %s rows, and has %s others"
                  .formatted(name, missing, rows, wrong));
        }
        System.out.println(name + ": DuckDB's " + rows + " rows");
      }
    }
  }

  private static long count(Statement sql, String query) throws SQLException {
    try (ResultSet rows = sql.executeQuery("SELECT count(*) FROM (" + query + ")")) {
      rows.next();
      return rows.getLong(1);
    }
  }
}
