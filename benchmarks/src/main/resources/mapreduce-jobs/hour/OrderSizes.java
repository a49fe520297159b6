// SELECT items, count(*) n FROM (SELECT count(*) items FROM lineitem GROUP BY l_orderkey) sizes
// GROUP BY 1 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** How many orders have one line item, two, and so on. */
public class OrderSizes extends Query {
  record Item(long l_orderkey) {}

  record Order(long key, long items) {}

  record Size(long items, long n) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .groupBy(Item::l_orderkey)
        .aggregate(Order.class, count())
        .groupBy(Order::items)
        .aggregate(Size.class, count())
        .sort(ascending(Size::items))
        .write(PARQUET);
  }
}
