// SELECT n_name, count(*) n FROM customer JOIN nation ON c_nationkey = n_nationkey GROUP BY 1
// ORDER BY 2 DESC, 1 LIMIT 5
import dev.troupe.mapreduce.pipeline.*;

/** The five nations with the most customers. */
public class CustomersByNation extends Query {
  record Customer(int c_nationkey) {}

  record Nation(int n_nationkey, String n_name) {}

  record Count(String nation, long n) {}

  public Output define(Inputs in) {
    var nations = in.read(1, Nation.class).broadcast();
    return in.read(0, Customer.class)
        .join(nations, Customer::c_nationkey, Nation::n_nationkey, (customer, nation) -> nation)
        .groupBy(Nation::n_name)
        .aggregate(Count.class, count())
        .top(5, descending(Count::n).thenAscending(Count::nation))
        .write(PARQUET);
  }
}
