// SELECT c_name, c_acctbal FROM customer WHERE c_acctbal < -500 ORDER BY 1
import dev.troupe.mapreduce.pipeline.*;

/** The customers who owe more than 500. */
public class Debtors extends Query {
  record Customer(String c_name, BigDecimal c_acctbal) {}

  public Output define(Inputs in) {
    return in.read(Customer.class)
        .where(Customer::c_acctbal, below(BigDecimal.valueOf(-500)))
        .sort(ascending(Customer::c_name))
        .write(PARQUET);
  }
}
