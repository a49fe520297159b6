// SELECT year(o_orderdate) y, sum(o_totalprice) total FROM orders GROUP BY 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** Each year's sales. */
public class SalesByYear extends Query {
  record Order(LocalDate o_orderdate, BigDecimal o_totalprice) {}

  record Sales(int year, BigDecimal total) {}

  public Output define(Inputs in) {
    return in.read(Order.class)
        .groupBy(order -> order.o_orderdate().getYear())
        .aggregate(Sales.class, sum(Order::o_totalprice))
        .sort(ascending(Sales::year))
        .write(PARQUET);
  }
}
