import dev.troupe.mapreduce.api.*;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/** Each order with its customer's name. */
public class UserTableJoin
    implements Job, Join<UserTableJoin.Order, UserTableJoin.Customer, UserTableJoin.Named> {
  record Order(long id, long customer, BigDecimal total, LocalDate day) {}

  record Customer(long id, String name) {}

  record Named(long id, String name, @Decimal(scale = 2) BigDecimal total, LocalDate day) {}

  @Override
  public void define(JobBuilder job) {
    job.join(UserTableJoin.class, "customer", "id").output(OutputKind.PARQUET);
  }

  @Override
  public void join(Iterable<Order> orders, List<Customer> customers, Output<Named> out) {
    for (Order order : orders) {
      for (Customer customer : customers) {
        out.emit(new Named(order.id(), customer.name(), order.total(), order.day()));
      }
    }
  }
}
