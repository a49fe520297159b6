// SELECT count(*) n FROM customer WHERE c_comment LIKE '%refunds%'
import dev.troupe.mapreduce.pipeline.*;

/** How many comments on customers speak of refunds. */
public class Complaints extends Query {
  record Customer(String c_comment) {}

  record Count(long n) {}

  public Output define(Inputs in) {
    return in.read(Customer.class)
        .filter(customer -> customer.c_comment().contains("refunds"))
        .aggregate(Count.class, count())
        .write(PARQUET);
  }
}
