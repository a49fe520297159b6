package dev.troupe.mapreduce.formats;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.pipeline.Condition.atLeast;
import static dev.troupe.mapreduce.pipeline.Condition.below;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Output;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.join.FilteredJoin;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.RowWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A join of Parquet files ends in the same way with and without the filter of its keys. */
class JoinFilterTest {
  private static final int ITEMS = 6_000;

  /** The number of an item that has no partner. */
  private static final int ALONE = 5_000;

  private static final AtomicInteger CALLS = new AtomicInteger();

  record Item(int order, long number, String note) {}

  record Checked(int order, long number) {
    Checked {
      if (number == ALONE) {
        throw new IllegalArgumentException("a bad item");
      }
    }
  }

  record Noted(long order, Optional<String> note) {}

  record Order(long id, long day) {}

  private record Outcome(Map<String, String> files, Map<String, Long> counters, long dropped) {}

  private final Map<String, String> parameters = new TreeMap<>();
  @TempDir Path folder;
  private int runs;

  @BeforeEach
  void writeTables() throws IOException {
    writeItems("note");
    List<Column> columns = List.of(Column.of("id", Kind.LONG), Column.of("day", Kind.LONG));
    try (RowWriter out =
        ParquetFormat.writer(columns, Files.newOutputStream(folder.resolve("orders")))) {
      for (long id = -1_000; id < 1_000; id++) {
        out.write(new Object[] {id, id & 15});
      }
    }
  }

  private void writeItems(String noteOfAlone) throws IOException {
    List<Column> columns =
        List.of(
            Column.of("order", Kind.INT),
            Column.of("number", Kind.LONG),
            Column.of("note", Kind.STRING));
    try (RowWriter out =
        ParquetFormat.writer(columns, Files.newOutputStream(folder.resolve("items")))) {
      for (int i = 0; i < ITEMS; i++) {
        out.write(new Object[] {i / 3 - 1_000, (long) i, i == ALONE ? noteOfAlone : "note"});
      }
    }
  }

  /** One order in 16. */
  private static Table<Order> orders(Inputs in) {
    return in.read(1, Order.class).where(Order::day, below(1L));
  }

  private static Output joined(Table<Item> items, Inputs in) {
    return items.join(orders(in), Item::order, Order::id, (item, order) -> item).write(CSV);
  }

  private static Output plain(Inputs in) {
    return joined(in.read(0, Item.class).where(Item::number, atLeast(0L)), in);
  }

  private Outcome run(Pipeline pipeline, String filter) throws Exception {
    Path output = folder.resolve("out-" + runs++);
    parameters.put("job.join-filter", filter);
    List<String> inputs = List.of(folder + "/items", folder + "/orders");
    Map<String, Long> counters =
        new TreeMap<>(LocalRunner.run(pipeline, inputs, output.toString(), parameters));
    counters
        .keySet()
        .removeIf(name -> name.endsWith("milliseconds") || name.startsWith(SkippedRecords.KEPT_IN));
    Long dropped = counters.remove(FilteredJoin.DROPPED);
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> parts = Files.list(output)) {
      for (Path part : parts.toList()) {
        files.put(part.getFileName().toString(), Files.readString(part));
      }
    }
    return new Outcome(files, counters, dropped == null ? 0 : dropped);
  }

  private Outcome sameEitherWay(Pipeline pipeline) throws Exception {
    Outcome without = run(pipeline, "never");
    Outcome with = run(pipeline, "always");
    assertThat(without.dropped).isZero();
    assertThat(with.files).isEqualTo(without.files);
    assertThat(with.counters).isEqualTo(without.counters);
    return with;
  }

  private void failsEitherWay(Pipeline pipeline, String message) {
    for (String filter : List.of("never", "always")) {
      assertThatThrownBy(() -> run(pipeline, filter)).as(filter).hasMessageContaining(message);
    }
  }

  @Test
  void nearlyAllRowsWithoutAPartnerAreDropped() throws Exception {
    Pipeline mapped = in -> joined(in.read(0, Item.class).map(item -> item), in);
    for (Pipeline pipeline : List.of(JoinFilterTest::plain, mapped)) {
      Outcome outcome = sameEitherWay(pipeline);
      assertThat(outcome.counters).containsEntry("stage 1 rows out", ITEMS / 16L);
      assertThat(outcome.dropped).isBetween(ITEMS * 9 / 10L, ITEMS * 15 / 16L);
    }
    assertThat(run(JoinFilterTest::plain, "auto").dropped).as("of small tables").isZero();
  }

  @Test
  void allAreWithoutRightRowsAndNoneOfAnOuterSide() throws Exception {
    Pipeline none =
        in ->
            in.read(0, Item.class)
                .join(orders(in).filter(order -> false), Item::order, Order::id, (a, b) -> a)
                .write(CSV);
    Pipeline outer =
        in ->
            in.read(0, Item.class)
                .leftJoin(orders(in), Item::order, Order::id, (a, b) -> a)
                .write(CSV);

    assertThat(sameEitherWay(none).dropped).isEqualTo(ITEMS);
    assertThat(sameEitherWay(outer).dropped).isZero();
  }

  @Test
  void theRightTableIsMadeOnce() throws Exception {
    parameters.put("job.task-state", "true");
    CALLS.set(0);
    run(
        in ->
            in.read(0, Item.class)
                .join(
                    in.read(1, Order.class).filter(order -> CALLS.incrementAndGet() % 2 == 0),
                    Item::order,
                    Order::id,
                    (a, b) -> a)
                .write(CSV),
        "always");

    assertThat(CALLS).hasValue(2_000);
  }

  @Test
  void theUsersCodeSeesARowWithoutAPartner() {
    failsEitherWay(
        in ->
            in.read(0, Checked.class)
                .join(orders(in), Checked::order, Order::id, (a, b) -> a)
                .write(CSV),
        "a bad item");
    failsEitherWay(
        in -> joined(in.read(0, Item.class).filter(item -> 1 / (item.number - ALONE) < 2), in),
        "by zero");
    failsEitherWay(
        in ->
            joined(
                in.read(0, Item.class)
                    .map(item -> item.number == ALONE ? new Item(item.order, 0, null) : item),
                in),
        "the field note");
  }

  @Test
  void aBadValueInARowWithoutAPartnerFailsOrIsCounted() throws Exception {
    parameters.put("record.max-bytes", "2000");
    writeItems("x".repeat(2_500));
    failsEitherWay(JoinFilterTest::plain, "record.max-bytes");

    writeItems(null);
    failsEitherWay(JoinFilterTest::plain, "column note");
    sameEitherWay(
        in ->
            in.read(0, Noted.class)
                .join(orders(in), Noted::order, Order::id, (a, b) -> a)
                .write(CSV));
    parameters.put("job.skip-bad-records", "true");
    assertThat(sameEitherWay(JoinFilterTest::plain).counters).containsEntry("skipped records", 1L);
  }
}
