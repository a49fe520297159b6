// SELECT sum(o_totalprice) total FROM orders WHERE EXISTS (SELECT 1 FROM lineitem WHERE l_orderkey
// = o_orderkey AND l_returnflag = 'R')
import dev.troupe.mapreduce.pipeline.*;

/** The value of the orders of which something came back. */
public class ReturnedOrders extends Query {
  record Order(long o_orderkey, BigDecimal o_totalprice) {}

  record Item(long l_orderkey, String l_returnflag) {}

  record Value(BigDecimal total) {}

  public Output define(Inputs in) {
    var returned = in.read(1, Item.class).where(Item::l_returnflag, is("R"));
    return in.read(0, Order.class)
        .semiJoin(returned, Order::o_orderkey, Item::l_orderkey)
        .aggregate(Value.class, sum(Order::o_totalprice))
        .write(PARQUET);
  }
}
