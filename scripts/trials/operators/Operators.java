import dev.troupe.mapreduce.pipeline.*;

/** Each output has the name of a query in {@code Compare}. */
public class Operators extends Query {
  record Sale(
      long id,
      Optional<String> shop,
      Optional<Long> customer,
      @Decimal(scale = 2) BigDecimal total,
      Optional<Integer> rating,
      LocalDate day) {}

  record Customer(Optional<Integer> id, String region) {}

  record Visit(Optional<Long> customer, LocalDate day) {}

  record Numbered(long id, long number) {}

  record Pair(long id, String region) {}

  record Spread(
      Optional<String> shop,
      double median,
      double p95,
      Optional<Double> rating,
      @Decimal(scale = 2) BigDecimal p07,
      LocalDate middle) {}

  record Lists(
      Optional<Long> customer,
      List<Optional<Integer>> ratings,
      List<Long> ids,
      List<Optional<String>> shops,
      Optional<List<Integer>> given) {}

  static Numbered numbered(Sale sale, long number) {
    return new Numbered(sale.id(), number);
  }

  static Visit visit(Sale sale) {
    return new Visit(sale.customer(), sale.day());
  }

  @Override
  public Output define(Inputs in) {
    var sales = in.read(0, Sale.class);
    var customers = in.read(1, Customer.class);
    var unknown = sales.antiJoin(customers, Sale::customer, Customer::id);
    var bad = sales.where(Sale::rating, present(is(1)));
    var regions = customers.map(Customer::region).distinct();
    var few = sales.where(Sale::id, below(1_000L));
    var shops = sales.groupBy(Sale::shop);
    Map<String, Table<?>> all = new HashMap<>();
    all.put("semi", sales.semiJoin(customers, Sale::customer, Customer::id));
    all.put("anti", unknown);
    all.put("anti-by-two", sales.antiJoin(bad, Operators::visit, Operators::visit));
    all.put("semi-broadcast", unknown.semiJoin(few.broadcast(), Sale::shop, Sale::shop));
    all.put("cross", regions.crossJoin(sales, (region, sale) -> new Pair(sale.id(), region)));
    all.put("cross-broadcast", few.crossJoin(regions.broadcast(), (s, r) -> new Pair(s.id(), r)));
    all.put(
        "row-number",
        shops.rowNumber(descending(Sale::rating).thenAscending(Sale::id), Operators::numbered));
    all.put("rank", shops.rank(descending(Sale::total), Operators::numbered));
    all.put(
        "dense-rank",
        shops.denseRank(ascending(Sale::rating).thenDescending(Sale::day), Operators::numbered));
    all.put(
        "percentiles",
        shops.aggregate(
            Spread.class,
            median(Sale::total),
            percentile(0.95, Sale::id),
            ofPresent(Sale::rating, median(r -> r)),
            discretePercentile(0.07, Sale::total),
            discretePercentile(0.5, Sale::day)));
    all.put(
        "lists",
        sales
            .where(Sale::customer, present(atLeast(1L)))
            .groupBy(Sale::customer)
            .aggregate(
                Lists.class,
                collect(Sale::rating),
                collect(Sale::id, descending(Sale::day)),
                collectDistinct(Sale::shop),
                ofPresent(Sale::rating, collect(r -> r))));
    Map<String, Output> outputs = new HashMap<>();
    all.forEach((name, table) -> outputs.put(name, table.write(PARQUET)));
    return outputs(outputs);
  }
}
