import static dev.troupe.mapreduce.api.OutputKind.PARQUET;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** Each order with its customer's name. */
public class TableJoin implements Pipeline {
  record Order(long id, long customer, BigDecimal total, LocalDate day) {}

  record Customer(long id, String name) {}

  record Named(long id, String name, @Decimal(scale = 2) BigDecimal total, LocalDate day) {}

  public Output define(Inputs in) {
    return in.read(0, Order.class)
        .join(
            in.read(1, Customer.class),
            Order::customer,
            Customer::id,
            (order, customer) -> new Named(order.id(), customer.name(), order.total(), order.day()))
        .write(PARQUET);
  }
}
