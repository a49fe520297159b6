// SELECT count(*) n, min(o_orderdate) earliest, max(o_orderdate) latest FROM orders
import dev.troupe.mapreduce.pipeline.*;

/** How many orders there are, and since when. */
public class OrderCount extends Query {
  record Order(LocalDate o_orderdate) {}

  record Span(long n, LocalDate earliest, LocalDate latest) {}

  public Output define(Inputs in) {
    return in.read(Order.class)
        .aggregate(Span.class, count(), min(Order::o_orderdate), max(Order::o_orderdate))
        .write(PARQUET);
  }
}
