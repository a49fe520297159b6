package dev.troupe.company.example;

import dev.troupe.mapreduce.api.Decimal;
import dev.troupe.mapreduce.pipeline.*;
import java.math.BigDecimal;
import java.time.LocalDate;

/** The ten customers who have spent the most since a day. */
public class BestCustomers extends Query {
  record Order(long customer, BigDecimal total, LocalDate day) {}

  record Customer(long id, String name) {}

  record Sale(Customer customer, BigDecimal total) {}

  record Best(long id, String name, long orders, @Decimal(scale = 2) BigDecimal spent) {}

  @Override
  public Output define(Inputs in) {
    LocalDate since = LocalDate.parse(in.parameters().get("since"));
    var orders = in.read(0, Order.class).where(Order::day, atLeast(since));
    var customers = in.read(1, Customer.class);
    return orders
        .join(customers, Order::customer, Customer::id, (o, c) -> new Sale(c, o.total()))
        .groupBy(Sale::customer)
        .aggregate(Best.class, count(), sum(Sale::total))
        .top(10, descending(Best::spent).thenAscending(Best::id))
        .write(PARQUET);
  }
}
