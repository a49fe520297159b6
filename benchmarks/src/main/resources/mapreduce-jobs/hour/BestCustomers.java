// SELECT c_name, sum(o_totalprice) spent FROM orders JOIN customer ON o_custkey = c_custkey GROUP
// BY 1 ORDER BY 2 DESC, 1 LIMIT 10
import dev.troupe.mapreduce.pipeline.*;

/** The ten customers who have spent the most. */
public class BestCustomers extends Query {
  record Order(long o_custkey, BigDecimal o_totalprice) {}

  record Customer(long c_custkey, String c_name) {}

  record Spent(String name, BigDecimal total) {}

  public Output define(Inputs in) {
    return in.read(0, Order.class)
        .join(
            in.read(1, Customer.class),
            Order::o_custkey,
            Customer::c_custkey,
            (order, customer) -> new Spent(customer.c_name(), order.o_totalprice()))
        .groupBy(Spent::name)
        .aggregate(Spent.class, sum(Spent::total))
        .top(10, descending(Spent::total).thenAscending(Spent::name))
        .write(PARQUET);
  }
}
