// SELECT l_partkey, sum(l_quantity) sold FROM lineitem GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 10
import dev.troupe.mapreduce.pipeline.*;

/** The ten parts that sell the most. */
public class BestParts extends Query {
  record Item(long l_partkey, BigDecimal l_quantity) {}

  record Part(long key, BigDecimal sold) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .groupBy(Item::l_partkey)
        .aggregate(Part.class, sum(Item::l_quantity))
        .top(10, descending(Part::sold).thenAscending(Part::key))
        .write(PARQUET);
  }
}
