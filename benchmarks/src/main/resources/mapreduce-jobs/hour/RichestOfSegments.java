// SELECT c_mktsegment, c_name FROM (SELECT *, row_number() OVER (PARTITION BY c_mktsegment ORDER
// BY c_acctbal DESC, c_name) place FROM customer) ranked WHERE place <= 3 ORDER BY 1, 2
import dev.troupe.mapreduce.pipeline.*;

/** The three richest customers of each segment. */
public class RichestOfSegments extends Query {
  record Customer(String c_mktsegment, String c_name, BigDecimal c_acctbal) {}

  record Rich(String segment, String name) {}

  public Output define(Inputs in) {
    return in.read(Customer.class)
        .groupBy(Customer::c_mktsegment)
        .top(3, descending(Customer::c_acctbal).thenAscending(Customer::c_name))
        .map(customer -> new Rich(customer.c_mktsegment(), customer.c_name()))
        .sort(ascending(Rich::segment).thenAscending(Rich::name))
        .write(PARQUET);
  }
}
