// SELECT o_orderstatus, count(*) n, sum(o_totalprice) total FROM orders GROUP BY 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** The orders and their value in each status. */
public class OrdersByStatus extends Query {
  record Order(String o_orderstatus, BigDecimal o_totalprice) {}

  record Status(String status, long n, BigDecimal total) {}

  public Output define(Inputs in) {
    return in.read(Order.class)
        .groupBy(Order::o_orderstatus)
        .aggregate(Status.class, count(), sum(Order::o_totalprice))
        .sort(ascending(Status::status))
        .write(PARQUET);
  }
}
