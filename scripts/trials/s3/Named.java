import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.OutputKind;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;

/** Gives each order its customer's name. */
public class Named implements Job, Join<Named.Order, Named.Customer, Named.Row> {
  record Order(long id, long customer, BigDecimal total, LocalDate day) {}

  record Customer(long id, String name) {}

  record Row(long id, String name, BigDecimal total, LocalDate day) {}

  @Override
  public void define(JobBuilder job) {
    job.join(Named.class, "customer", "id").output(OutputKind.PARQUET).foldersBy("day");
  }

  @Override
  public void join(Iterable<Order> orders, List<Customer> customers, Output<Row> out) {
    for (Order order : orders) {
      for (Customer customer : customers) {
        out.emit(new Row(order.id(), customer.name(), order.total(), order.day()));
      }
    }
  }
}
