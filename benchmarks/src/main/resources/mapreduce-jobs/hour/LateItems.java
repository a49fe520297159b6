// SELECT count(*) n FROM lineitem WHERE l_receiptdate > l_commitdate
import dev.troupe.mapreduce.pipeline.*;

/** How many line items came late. */
public class LateItems extends Query {
  record Item(LocalDate l_commitdate, LocalDate l_receiptdate) {}

  record Late(long n) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .filter(item -> item.l_receiptdate().isAfter(item.l_commitdate()))
        .aggregate(Late.class, count())
        .write(PARQUET);
  }
}
