// SELECT c_mktsegment, count(*) n, avg(c_acctbal) mean_balance FROM customer GROUP BY 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** The customers and their mean balance in each segment. */
public class Segments extends Query {
  record Customer(String c_mktsegment, BigDecimal c_acctbal) {}

  record Segment(String name, long n, double meanBalance) {}

  public Output define(Inputs in) {
    return in.read(Customer.class)
        .groupBy(Customer::c_mktsegment)
        .aggregate(Segment.class, count(), mean(Customer::c_acctbal))
        .sort(ascending(Segment::name))
        .write(PARQUET);
  }
}
