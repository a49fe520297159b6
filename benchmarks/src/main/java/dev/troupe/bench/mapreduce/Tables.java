package dev.troupe.bench.mapreduce;

import dev.troupe.bench.tables.ParquetFiles;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Generates orders and their customers in Parquet, and sums up a result. */
final class Tables {
  private static final int ORDERS_PER_CUSTOMER = 4;
  private static final int ROWS_PER_FILE = 2_500_000;
  private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);
  private static final List<Column> ORDERS =
      List.of(
          Column.of("id", Kind.LONG),
          Column.of("customer", Kind.LONG),
          Column.of("shop", Kind.STRING),
          Column.decimal("total", 12, 2),
          Column.of("day", Kind.DATE));
  private static final List<Column> CUSTOMERS =
      List.of(
          Column.of("id", Kind.LONG),
          Column.of("name", Kind.STRING),
          Column.of("since", Kind.DATE));

  private Tables() {}

  /** Makes the folders {@code orders}, of so many rows, and {@code customers}. */
  static void write(Path folder, long orders) throws IOException {
    long customers = orders / ORDERS_PER_CUSTOMER + 1;
    ParquetFiles.write(
        folder.resolve("orders"),
        ORDERS,
        orders,
        ROWS_PER_FILE,
        id -> {
          SplittableRandom random = new SplittableRandom(id);
          return new Object[] {
            id,
            random.nextLong(customers),
            "shop " + random.nextInt(1_000),
            BigDecimal.valueOf(random.nextInt(100_000), 2),
            FIRST_DAY.plusDays(random.nextInt(1_096))
          };
        });
    ParquetFiles.write(
        folder.resolve("customers"),
        CUSTOMERS,
        customers,
        ROWS_PER_FILE,
        id ->
            new Object[] {
              id,
              "name " + Long.toString(new SplittableRandom(id).nextLong(1L << 40), 36),
              FIRST_DAY.minusDays(id % 3_000)
            });
  }

  /** The number of a result's rows and the sum of their hashes, which no order or scale changes. */
  static String digest(Path folder) throws IOException {
    return Arrays.toString(
        ParquetFiles.of(folder).parallelStream()
            .map(Tables::countAndSum)
            .reduce(new long[2], (a, b) -> new long[] {a[0] + b[0], a[1] + b[1]}));
  }

  private static long[] countAndSum(Path path) {
    long[] result = new long[2];
    ParquetFiles.read(
        path,
        rows -> {
          result[0]++;
          result[1] += hash(rows.value());
        });
    return result;
  }

  private static long hash(Object[] row) {
    long hash = 0;
    for (Object value : row) {
      long next =
          value instanceof BigDecimal money
              ? money.movePointRight(2).longValueExact()
              : value.hashCode();
      hash = new SplittableRandom(hash + next).nextLong();
    }
    return hash;
  }
}
