package dev.troupe.company.stored;

import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Query;
import java.math.BigDecimal;
import java.util.Map;

/** A pipeline with two outputs, whose operators Troupe composes from functions of its own. */
public final class RankedOrders extends Query {
  record Order(long customer, BigDecimal total) {}

  record Customer(long id, String name) {}

  record Ranked(long customer, BigDecimal total, long rank) {}

  record Middle(long customer, double median) {}

  @Override
  public Output define(Inputs in) {
    var anns = in.read(1, Customer.class).where(Customer::name, is("Ann"));
    var orders = in.read(0, Order.class).semiJoin(anns.broadcast(), Order::customer, Customer::id);
    var groups = orders.groupBy(Order::customer);
    var ranks =
        groups.rank(
            descending(Order::total),
            (order, rank) -> new Ranked(order.customer(), order.total(), rank));
    var medians = groups.aggregate(Middle.class, median(order -> order.total().doubleValue()));
    return outputs(Map.of("ranks", ranks.write(CSV), "medians", medians.write(CSV)));
  }
}
