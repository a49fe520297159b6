import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.apache.spark.api.java.function.*;
import org.apache.spark.sql.*;
import org.apache.spark.sql.types.StructType;

/**
 * The works on tables in Spark: in SQL, or with the functions of the hand-written jobs. Those get
 * rows of just their columns, since beans would widen each decimal to 38 digits.
 */
final class SparkTables {
  private static final LocalDate FROM = LocalDate.of(2025, 7, 1);

  private SparkTables() {}

  static Dataset<?> result(SparkSession spark, boolean sql, String kind, String input) {
    Queries.Query query = Queries.of(kind);
    for (String table : Queries.toOpen(kind, input)) {
      spark.read().parquet(input + "/" + table).createOrReplaceTempView(table);
    }
    if (sql) {
      return spark.sql(query.sql());
    }
    Dataset<Row> orders = spark.table("orders");
    return kind.equals("TABLE_JOIN") ? join(orders, spark.table("customers")) : sum(orders);
  }

  /** It adds with reduceByKey, which keeps the sums as objects, unlike reduceGroups. */
  private static Dataset<?> sum(Dataset<Row> orders) {
    var sums =
        orders
            .select("shop", "total", "day")
            .javaRDD()
            .filter(sale -> !sale.getLocalDate(2).isBefore(FROM))
            .mapToPair(sale -> new scala.Tuple2<>(sale.getString(0), sale.getDecimal(1)))
            .reduceByKey(BigDecimal::add);
    return orders
        .sparkSession()
        .createDataset(sums.rdd(), Encoders.tuple(Encoders.STRING(), Encoders.DECIMAL()));
  }

  private static Dataset<?> join(Dataset<Row> orders, Dataset<Row> customers) {
    CoGroupFunction<Long, Row, Row, Row> join =
        (key, left, right) -> {
          List<Row> matches = new ArrayList<>(1);
          right.forEachRemaining(matches::add);
          List<Row> out = new ArrayList<>();
          while (left.hasNext()) {
            Row order = left.next();
            for (Row customer : matches) {
              out.add(RowFactory.create(order.get(0), customer.get(1), order.get(2), order.get(3)));
            }
          }
          return out.iterator();
        };
    StructType named = StructType.fromDDL("id long, name string, total decimal(18,2), day date");
    return by("customer", orders.select("id", "customer", "total", "day"))
        .cogroup(by("id", customers.select("id", "name")), join, Encoders.row(named));
  }

  private static KeyValueGroupedDataset<Long, Row> by(String key, Dataset<Row> table) {
    Dataset<Row> keyed = table.withColumnRenamed(key, "key");
    return keyed.groupBy("key").as(Encoders.LONG(), Encoders.row(keyed.schema()));
  }
}
