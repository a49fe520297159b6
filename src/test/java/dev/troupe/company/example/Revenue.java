package dev.troupe.company.example;

import dev.troupe.mapreduce.api.*;
import java.math.BigDecimal;
import java.util.List;

public class Revenue implements Job, Join<Revenue.Order, Revenue.Customer, Revenue.Spent> {
  public record Order(long customer, BigDecimal total) {}

  public record Customer(long id, String name) {}

  public record Spent(String name, @Decimal(scale = 2) BigDecimal total) {}

  @Override
  public void define(JobBuilder job) {
    job.join(Revenue.class, "customer", "id").output(OutputKind.PARQUET);
  }

  @Override
  public void join(Iterable<Order> orders, List<Customer> customers, Output<Spent> out) {
    BigDecimal total = BigDecimal.ZERO;
    for (Order order : orders) total = total.add(order.total());
    for (Customer customer : customers) out.emit(new Spent(customer.name(), total));
  }
}
