package dev.troupe.bench.tables;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.SplittableRandom;

/** Generates the tables orders and lineitem together, by the rules of §4.2.3. */
final class TpchOrders {
  private static final int MAX_ORDERS_PER_FILE = 625_000;

  /** So that small tables, too, give work to several tasks. */
  private static final int MIN_FILES = 8;

  /** Every day of the tables. A date is an index into this list. */
  private static final List<LocalDate> DAYS =
      LocalDate.of(1992, 1, 1).datesUntil(LocalDate.of(1999, 1, 1)).toList();

  private static final int TODAY = DAYS.indexOf(LocalDate.of(1995, 6, 17));
  private static final int MAX_DAYS_TO_SHIP = 121;
  private static final int MAX_DAYS_ON_THE_WAY = 30;

  private static final List<Column> ORDERS =
      List.of(
          Column.of("o_orderkey", Kind.LONG),
          Column.of("o_custkey", Kind.LONG),
          Column.of("o_orderstatus", Kind.STRING),
          Column.decimal("o_totalprice", 15, 2),
          Column.of("o_orderdate", Kind.DATE),
          Column.of("o_shippriority", Kind.INT));
  private static final List<Column> LINE_ITEMS =
      List.of(
          Column.of("l_orderkey", Kind.LONG),
          Column.of("l_partkey", Kind.LONG),
          Column.of("l_suppkey", Kind.LONG),
          Column.of("l_linenumber", Kind.INT),
          Column.decimal("l_quantity", 15, 2),
          Column.decimal("l_extendedprice", 15, 2),
          Column.decimal("l_discount", 15, 2),
          Column.decimal("l_tax", 15, 2),
          Column.of("l_returnflag", Kind.STRING),
          Column.of("l_linestatus", Kind.STRING),
          Column.of("l_shipdate", Kind.DATE),
          Column.of("l_commitdate", Kind.DATE),
          Column.of("l_receiptdate", Kind.DATE));

  private final long orders;
  private final long customers;
  private final long parts;
  private final long suppliers;

  TpchOrders(long orders, long customers) {
    this.orders = orders;
    this.customers = customers;
    // There are 200,000 parts and 10,000 suppliers for 150,000 customers.
    this.parts = customers * 4 / 3;
    this.suppliers = customers / 15;
  }

  void write(Path folder) throws IOException {
    ParquetFiles.inParts(
        orders,
        Math.min(MAX_ORDERS_PER_FILE, (orders + MIN_FILES - 1) / MIN_FILES),
        (part, first, end) -> {
          try (RowWriter heads = ParquetFiles.writer(folder.resolve("orders"), part, ORDERS);
              RowWriter items = ParquetFiles.writer(folder.resolve("lineitem"), part, LINE_ITEMS)) {
            for (long number = first; number < end; number++) {
              writeOrder(number, heads, items);
            }
          }
        });
  }

  private void writeOrder(long number, RowWriter heads, RowWriter items) throws IOException {
    SplittableRandom random = new SplittableRandom(number);
    // Only the first 8 of every 32 keys are used.
    long key = number / 8 * 32 + number % 8 + 1;
    int ordered = random.nextInt(DAYS.size() - MAX_DAYS_TO_SHIP - MAX_DAYS_ON_THE_WAY);
    int lines = random.nextInt(1, 8);
    int open = 0;
    long total = 0;
    for (int line = 1; line <= lines; line++) {
      Item item = item(random, ordered);
      items.write(item.row(key, line));
      open += item.isOpen() ? 1 : 0;
      total += item.charge();
    }
    String status = open == 0 ? "F" : open == lines ? "O" : "P";
    heads.write(
        new Object[] {key, customer(random), status, hundredths(total), DAYS.get(ordered), 0});
  }

  /** Every third customer has no orders. */
  private long customer(SplittableRandom random) {
    long buyer = random.nextLong(customers - customers / 3);
    return buyer + buyer / 2 + 1;
  }

  private Item item(SplittableRandom random, int ordered) {
    long part = random.nextLong(parts) + 1;
    long step = suppliers / 4 + (part - 1) / suppliers;
    int shipped = ordered + random.nextInt(MAX_DAYS_TO_SHIP) + 1;
    return new Item(
        part,
        (part + random.nextInt(4) * step) % suppliers + 1,
        random.nextInt(1, 51),
        random.nextInt(11),
        random.nextInt(9),
        shipped,
        ordered + random.nextInt(30, 91),
        shipped + random.nextInt(MAX_DAYS_ON_THE_WAY) + 1,
        random.nextBoolean());
  }

  private static BigDecimal hundredths(long count) {
    return BigDecimal.valueOf(count, 2);
  }

  /** A line item, with prices in cents and rates in percent. */
  private record Item(
      long part,
      long supplier,
      int quantity,
      int discount,
      int tax,
      int shipped,
      int committed,
      int received,
      boolean unwanted) {

    long price() {
      return quantity * (90_000 + (part / 10) % 20_001 + 100 * (part % 1_000));
    }

    long charge() {
      return price() * (100 - discount) * (100 + tax) / 10_000;
    }

    boolean isOpen() {
      return shipped > TODAY;
    }

    Object[] row(long order, int line) {
      return new Object[] {
        order,
        part,
        supplier,
        line,
        hundredths(quantity * 100L),
        hundredths(price()),
        hundredths(discount),
        hundredths(tax),
        received > TODAY ? "N" : unwanted ? "R" : "A",
        isOpen() ? "O" : "F",
        DAYS.get(shipped),
        DAYS.get(committed),
        DAYS.get(received)
      };
    }
  }
}
