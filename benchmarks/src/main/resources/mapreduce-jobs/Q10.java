import static dev.troupe.mapreduce.api.OutputKind.PARQUET;
import static dev.troupe.mapreduce.pipeline.Aggregate.*;
import static dev.troupe.mapreduce.pipeline.Condition.*;
import static dev.troupe.mapreduce.pipeline.Ordering.*;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/**
 * The twenty customers who have returned the most of one quarter's orders. The inputs are customer,
 * orders, lineitem and nation.
 */
public class Q10 implements Pipeline {
  record Customer(
      @ColumnName("c_custkey") long key,
      @ColumnName("c_name") String name,
      @ColumnName("c_acctbal") BigDecimal balance,
      @ColumnName("c_nationkey") int nation,
      @ColumnName("c_address") String address,
      @ColumnName("c_phone") String phone,
      @ColumnName("c_comment") String comment) {}

  record Order(
      @ColumnName("o_orderkey") long key,
      @ColumnName("o_custkey") long customer,
      @ColumnName("o_orderdate") LocalDate date) {}

  record Item(
      @ColumnName("l_orderkey") long order,
      @ColumnName("l_extendedprice") BigDecimal price,
      @ColumnName("l_discount") BigDecimal discount,
      @ColumnName("l_returnflag") String flag) {
    BigDecimal revenue() {
      return price.multiply(BigDecimal.ONE.subtract(discount));
    }
  }

  record Nation(@ColumnName("n_nationkey") int key, @ColumnName("n_name") String name) {}

  record Loss(long customer, BigDecimal revenue) {}

  record Returner(Customer customer, Loss loss) {}

  record Top(
      long key,
      String name,
      BigDecimal revenue,
      BigDecimal balance,
      String nation,
      String address,
      String phone,
      String comment) {}

  public Output define(Inputs in) {
    var quarter = between(LocalDate.of(1993, 10, 1), LocalDate.of(1993, 12, 31));
    // Not broadcast: beside 200 million line items they would be too many.
    var orders = in.read(1, Order.class).where(Order::date, quarter);
    var losses =
        in.read(2, Item.class)
            .where(Item::flag, is("R"))
            .join(
                orders,
                Item::order,
                Order::key,
                (item, o) -> new Loss(o.customer(), item.revenue()))
            .groupBy(Loss::customer)
            .aggregate(Loss.class, sum(Loss::revenue));
    var nations = in.read(3, Nation.class).broadcast();
    return in.read(0, Customer.class)
        .join(losses, Customer::key, Loss::customer, Returner::new)
        .join(nations, returner -> returner.customer().nation(), Nation::key, Q10::row)
        .top(20, descending(Top::revenue).thenAscending(Top::key))
        .write(PARQUET);
  }

  private static Top row(Returner returner, Nation nation) {
    Customer c = returner.customer();
    BigDecimal lost = returner.loss().revenue();
    return new Top(
        c.key(), c.name(), lost, c.balance(), nation.name(), c.address(), c.phone(), c.comment());
  }
}
