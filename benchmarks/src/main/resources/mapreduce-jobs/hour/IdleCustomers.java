// SELECT count(*) n FROM customer WHERE NOT EXISTS (SELECT 1 FROM orders WHERE o_custkey =
// c_custkey)
import dev.troupe.mapreduce.pipeline.*;

/** How many customers have never ordered. */
public class IdleCustomers extends Query {
  record Customer(long c_custkey) {}

  record Order(long o_custkey) {}

  record Idle(long n) {}

  public Output define(Inputs in) {
    return in.read(0, Customer.class)
        .antiJoin(in.read(1, Order.class), Customer::c_custkey, Order::o_custkey)
        .aggregate(Idle.class, count())
        .write(PARQUET);
  }
}
