// SELECT DISTINCT l_returnflag, l_linestatus FROM lineitem ORDER BY 1, 2
import dev.troupe.mapreduce.pipeline.*;

/** The pairs of flag and status that occur. */
public class Flags extends Query {
  record Item(String l_returnflag, String l_linestatus) {}

  public Output define(Inputs in) {
    return in.read(Item.class)
        .distinct()
        .sort(ascending(Item::l_returnflag).thenAscending(Item::l_linestatus))
        .write(PARQUET);
  }
}
