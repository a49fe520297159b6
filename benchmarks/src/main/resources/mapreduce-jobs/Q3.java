import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.pipeline.Aggregate.*;
import static dev.troupe.mapreduce.pipeline.Condition.*;
import static dev.troupe.mapreduce.pipeline.Ordering.*;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** The ten unshipped orders with the most revenue. The inputs are customer, orders and lineitem. */
public class Q3 implements Pipeline {
  record Customer(@ColumnName("c_custkey") long key, @ColumnName("c_mktsegment") String segment) {}

  record Order(
      @ColumnName("o_orderkey") long key,
      @ColumnName("o_custkey") long customer,
      @ColumnName("o_orderdate") LocalDate date,
      @ColumnName("o_shippriority") int priority) {}

  record Item(
      @ColumnName("l_orderkey") long order,
      @ColumnName("l_extendedprice") BigDecimal price,
      @ColumnName("l_discount") BigDecimal discount,
      @ColumnName("l_shipdate") LocalDate shipped) {
    BigDecimal revenue() {
      return price.multiply(BigDecimal.ONE.subtract(discount));
    }
  }

  record Sale(Item item, Order order) {}

  record Key(long order, LocalDate date, int priority) {}

  record Top(long order, LocalDate date, int priority, BigDecimal revenue) {}

  public Output define(Inputs in) {
    var day = LocalDate.of(1995, 3, 15);
    var customers = in.read(0, Customer.class).where(Customer::segment, is("BUILDING"));
    var early = in.read(1, Order.class).where(Order::date, below(day));
    var orders = early.join(customers.broadcast(), Order::customer, Customer::key, (o, c) -> o);
    return in.read(2, Item.class)
        .where(Item::shipped, above(day))
        .join(orders, Item::order, Order::key, Sale::new)
        .groupBy(sale -> new Key(sale.order().key(), sale.order().date(), sale.order().priority()))
        .aggregate(Top.class, sum(sale -> sale.item().revenue()))
        .top(10, descending(Top::revenue).thenAscending(Top::date).thenAscending(Top::order))
        .write(PARQUET);
  }
}
