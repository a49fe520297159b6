import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The works on tables, for the peers that take SQL. Those of TPC-H have its validation parameters,
 * and a key at the end of their order, so that no tie is left to chance.
 */
final class Queries {

  /** A query, and the folders of the input that it reads. */
  record Query(List<String> tables, String sql) {
    boolean isOrdered() {
      return sql.contains("ORDER BY");
    }
  }

  private static final String SUM =
      "SELECT shop, sum(total) total FROM orders WHERE day >= DATE '2025-07-01' GROUP BY shop";

  private static final String JOIN =
      "SELECT o.id, name, total, day FROM orders o JOIN customers c ON customer = c.id";

  private static final String Q1 =
      """
      SELECT l_returnflag, l_linestatus, sum(l_quantity) quantity, sum(l_extendedprice) price,
        sum(l_extendedprice * (1 - l_discount)) revenue,
        sum(l_extendedprice * (1 - l_discount) * (1 + l_tax)) charge,
        avg(l_quantity) mean_quantity, avg(l_extendedprice) mean_price,
        avg(l_discount) mean_discount, count(*) items
      FROM lineitem
      WHERE l_shipdate <= DATE '1998-09-02'
      GROUP BY l_returnflag, l_linestatus
      ORDER BY l_returnflag, l_linestatus
      """;

  private static final String Q3 =
      """
      SELECT l_orderkey, o_orderdate, o_shippriority,
        sum(l_extendedprice * (1 - l_discount)) revenue
      FROM customer JOIN orders ON o_custkey = c_custkey JOIN lineitem ON l_orderkey = o_orderkey
      WHERE c_mktsegment = 'BUILDING'
        AND o_orderdate < DATE '1995-03-15' AND l_shipdate > DATE '1995-03-15'
      GROUP BY l_orderkey, o_orderdate, o_shippriority
      ORDER BY revenue DESC, o_orderdate, l_orderkey
      LIMIT 10
      """;

  private static final String Q6 =
      """
      SELECT sum(l_extendedprice * l_discount) revenue
      FROM lineitem
      WHERE l_shipdate >= DATE '1994-01-01' AND l_shipdate < DATE '1995-01-01'
        AND l_discount BETWEEN 0.05 AND 0.07 AND l_quantity < 24
      """;

  private static final String Q10 =
      """
      SELECT c_custkey, c_name, sum(l_extendedprice * (1 - l_discount)) revenue,
        c_acctbal, n_name, c_address, c_phone, c_comment
      FROM customer JOIN orders ON o_custkey = c_custkey JOIN lineitem ON l_orderkey = o_orderkey
        JOIN nation ON n_nationkey = c_nationkey
      WHERE o_orderdate >= DATE '1993-10-01' AND o_orderdate < DATE '1994-01-01'
        AND l_returnflag = 'R'
      GROUP BY c_custkey, c_name, c_acctbal, n_name, c_address, c_phone, c_comment
      ORDER BY revenue DESC, c_custkey
      LIMIT 20
      """;

  /** The input that each table's view shows. */
  private static final Map<String, String> OPENED = new HashMap<>();

  /** By the name of their {@code JobKind}. */
  static final Map<String, Query> ALL =
      Map.of(
          "TABLE_SUM", new Query(List.of("orders"), SUM),
          "TABLE_JOIN", new Query(List.of("orders", "customers"), JOIN),
          "Q1", new Query(List.of("lineitem"), Q1),
          "Q3", new Query(List.of("customer", "orders", "lineitem"), Q3),
          "Q6", new Query(List.of("lineitem"), Q6),
          "Q10", new Query(List.of("customer", "orders", "lineitem", "nation"), Q10));

  private Queries() {}

  /** The query of a request: a work's name, or tables with commas, a colon and SQL. */
  static Query of(String request) {
    String[] parts = request.split(":", 2);
    return parts.length == 1 ? ALL.get(request) : new Query(List.of(parts[0].split(",")), parts[1]);
  }

  /** The tables to open for a request. An analyst opens each once, and a work all its own. */
  static List<String> toOpen(String request, String input) {
    List<String> tables = new ArrayList<>();
    for (String table : of(request).tables()) {
      if (!input.equals(OPENED.put(table, input)) || ALL.containsKey(request)) {
        tables.add(table);
      }
    }
    return tables;
  }
}
