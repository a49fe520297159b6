// SELECT c_mktsegment, sum(l_extendedprice) revenue FROM lineitem JOIN orders ON l_orderkey =
// o_orderkey JOIN customer ON o_custkey = c_custkey WHERE l_shipdate >= DATE '1998-01-01' GROUP BY
// 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** Each segment's revenue from the line items shipped since 1998. */
public class RevenueBySegment extends Query {
  record Item(long l_orderkey, BigDecimal l_extendedprice, LocalDate l_shipdate) {}

  record Order(long o_orderkey, long o_custkey) {}

  record Customer(long c_custkey, String c_mktsegment) {}

  record Sale(long buyer, BigDecimal price) {}

  record Revenue(String segment, BigDecimal total) {}

  public Output define(Inputs in) {
    return in.read(0, Item.class)
        .where(Item::l_shipdate, atLeast(LocalDate.of(1998, 1, 1)))
        .join(
            in.read(1, Order.class),
            Item::l_orderkey,
            Order::o_orderkey,
            (item, order) -> new Sale(order.o_custkey(), item.l_extendedprice()))
        .join(
            in.read(2, Customer.class).broadcast(),
            Sale::buyer,
            Customer::c_custkey,
            (sale, customer) -> new Revenue(customer.c_mktsegment(), sale.price()))
        .groupBy(Revenue::segment)
        .aggregate(Revenue.class, sum(Revenue::total))
        .sort(ascending(Revenue::segment))
        .write(PARQUET);
  }
}
