// SELECT count(DISTINCT o_custkey) n FROM orders WHERE o_orderdate BETWEEN DATE '1996-01-01' AND
// DATE '1996-12-31'
import dev.troupe.mapreduce.pipeline.*;

/** How many customers have ordered in one year. */
public class Buyers extends Query {
  record Order(long o_custkey, LocalDate o_orderdate) {}

  record Count(long n) {}

  public Output define(Inputs in) {
    return in.read(Order.class)
        .where(Order::o_orderdate, between(LocalDate.of(1996, 1, 1), LocalDate.of(1996, 12, 31)))
        .aggregate(Count.class, countDistinct(Order::o_custkey))
        .write(PARQUET);
  }
}
