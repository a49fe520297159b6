package dev.troupe.company.stored;

import static dev.troupe.mapreduce.pipeline.Aggregate.count;
import static dev.troupe.mapreduce.pipeline.Aggregate.max;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.atLeast;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;

import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A pipeline that joins, aggregates and sorts. Its second stage waits as long as the file in the
 * parameter "hold" exists, and its functions have captured values.
 */
public final class HeldSales implements Pipeline {
  record Order(long customer, BigDecimal total) {}

  record Customer(long id, String name) {}

  record Sale(String name, BigDecimal total) {}

  record Sales(String name, long orders, BigDecimal spent, BigDecimal largest) {}

  @Override
  public Output define(Inputs in) {
    String hold = in.parameters().get("hold");
    String title = in.parameters().get("title");
    return in.read(0, Order.class)
        .where(Order::total, atLeast(BigDecimal.ONE))
        .join(
            in.read(1, Customer.class),
            Order::customer,
            Customer::id,
            (order, customer) -> new Sale(customer.name(), order.total()))
        .groupBy(Sale::name)
        .aggregate(Sales.class, count(), sum(Sale::total), max(Sale::total))
        .filter(sales -> awaitRemoval(hold))
        .sort(descending(Sales::name))
        .map(
            sales ->
                new Sales(title + sales.name(), sales.orders(), sales.spent(), sales.largest()))
        .write(OutputKind.CSV);
  }

  private static boolean awaitRemoval(String file) {
    Path hold = Path.of(file);
    try {
      if (Files.exists(hold)) {
        Files.writeString(hold, "waiting");
      }
      while (Files.exists(hold)) {
        Thread.sleep(100);
      }
      return true;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
