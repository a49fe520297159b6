package dev.troupe.bench.tables;

import static java.time.temporal.ChronoUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TpchTablesTest {
  private static final int LINE_ITEMS = TpchTables.MIN_LINE_ITEMS;
  private static final LocalDate TODAY = LocalDate.of(1995, 6, 17);

  @TempDir private static Path folder;
  private static List<Row> items;
  private static Map<Long, Row> orders;
  private static Map<Long, Row> customers;

  @BeforeAll
  static void generate() throws IOException {
    TpchTables.write(folder, LINE_ITEMS);
    items = Row.allOf(folder.resolve("lineitem"));
    orders = Row.byKey(folder.resolve("orders"), "o_orderkey");
    customers = Row.byKey(folder.resolve("customer"), "c_custkey");
  }

  private static List<Long> range(ToLongFunction<Row> figure) {
    LongSummaryStatistics all = items.stream().mapToLong(figure).summaryStatistics();
    return List.of(all.getMin(), all.getMax());
  }

  private static Row orderOf(Row item) {
    return orders.get(item.number("l_orderkey"));
  }

  private static long hundredths(Row row, String column) {
    return row.decimal(column).unscaledValue().longValueExact();
  }

  @Test
  void tablesHaveTheirProportionsAndKeys() throws IOException {
    assertThat(items.size()).isBetween(LINE_ITEMS * 97 / 100, LINE_ITEMS * 103 / 100);
    assertThat(orders).hasSize(LINE_ITEMS / 4);
    assertThat(customers).hasSize(LINE_ITEMS / 40);
    assertThat(orders.keySet()).allMatch(key -> (key - 1) % 32 < 8);
    assertThat(orders.values().stream().map(order -> order.number("o_custkey")).distinct())
        .allMatch(key -> customers.containsKey(key) && key % 3 != 0)
        .hasSize(334);
    Map<Long, Row> nations = Row.byKey(folder.resolve("nation"), "n_nationkey");
    assertThat(nations).hasSize(25);
    assertThat(customers.values()).allMatch(c -> nations.containsKey(c.number("c_nationkey")));
  }

  @Test
  void lineItemsFillTheirDomains() {
    assertThat(range(item -> item.number("l_linenumber"))).containsExactly(1L, 7L);
    assertThat(range(item -> hundredths(item, "l_quantity"))).containsExactly(100L, 5_000L);
    assertThat(range(item -> hundredths(item, "l_discount"))).containsExactly(0L, 10L);
    assertThat(range(item -> hundredths(item, "l_tax"))).containsExactly(0L, 8L);
    assertThat(
            range(item -> DAYS.between(orderOf(item).date("o_orderdate"), item.date("l_shipdate"))))
        .containsExactly(1L, 121L);
    assertThat(range(item -> DAYS.between(item.date("l_shipdate"), item.date("l_receiptdate"))))
        .containsExactly(1L, 30L);
  }

  @Test
  void flagsFollowTheDatesAndPricesTheParts() {
    for (Row item : items) {
      assertThat(item.text("l_linestatus"))
          .isEqualTo(item.date("l_shipdate").isAfter(TODAY) ? "O" : "F");
      assertThat(item.text("l_returnflag"))
          .isIn(item.date("l_receiptdate").isAfter(TODAY) ? List.of("N") : List.of("A", "R"));
      if (item.number("l_partkey") == 123) {
        assertThat(item.decimal("l_extendedprice"))
            .isEqualByComparingTo(item.decimal("l_quantity").multiply(new BigDecimal("1023.12")));
      }
    }
  }

  @Test
  void theSizeDecidesTheBytes(@TempDir Path again) throws IOException {
    TpchTables.write(again, LINE_ITEMS);
    for (String table : List.of("lineitem", "orders", "customer", "nation")) {
      String file = table + "/part-0.parquet";
      assertThat(again.resolve(file)).hasSameBinaryContentAs(folder.resolve(file));
    }
  }
}
