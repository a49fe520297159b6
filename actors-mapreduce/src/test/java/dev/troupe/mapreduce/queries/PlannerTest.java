package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static dev.troupe.mapreduce.pipeline.Aggregate.sum;
import static dev.troupe.mapreduce.pipeline.Condition.atLeast;
import static dev.troupe.mapreduce.pipeline.Condition.is;
import static dev.troupe.mapreduce.pipeline.Ordering.descending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.ColumnName;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows the stages that pipelines become, and the summary of their run. */
class PlannerTest {
  record Sale(long customer, long total, @ColumnName("Day #") int day) {}

  record Customer(long id, String name) {}

  record Spent(String name, long total) {}

  private static final Pipeline BEST =
      in ->
          in.read(0, Sale.class)
              .where(Sale::day, atLeast(2))
              .join(
                  in.read(1, Customer.class),
                  Sale::customer,
                  Customer::id,
                  (sale, customer) -> new Spent(customer.name, sale.total))
              .groupBy(Spent::name)
              .aggregate(Spent.class, sum(Spent::total))
              .top(1, descending(Spent::total))
              .write(CSV);

  private static String explain(Pipeline pipeline, String... inputs) {
    Plan plan = Inputs.plan(pipeline, inputs.length, new Parameters(Map.of())).plan();
    return String.join("\n", plan.explain(List.of(inputs))).replaceAll(" at \\S+\\.java:\\d+", "");
  }

  @Test
  void eachShuffleIsOneStage() {
    assertThat(explain(BEST, "/sales", "/customers"))
        .isEqualTo(
            """
            stage 1 of 3: join
              read /sales as Sale, skipping folders and row groups by Day #
                where
              read /customers as Customer
              after the shuffle
                send to aggregate
            stage 2 of 3: aggregate
              read the output of stage 1
              after the shuffle
                send to top 1
            stage 3 of 3: top 1
              read the output of stage 2
              after the shuffle
                write Spent as CSV""");
  }

  @Test
  void aFilterBehindAMapSkipsNothing() {
    Pipeline shifted =
        in ->
            in.read(Sale.class)
                .map(s -> new Sale(0, 0, s.day + 1))
                .where(Sale::day, is(2))
                .write(CSV);
    assertThat(explain(shifted, "/sales")).doesNotContain("skipping");
  }

  @Test
  void aShuffleThatIsUsedTwiceRunsOnce() {
    Pipeline twice =
        in -> {
          Table<Sale> sales = in.read(Sale.class).distinct();
          return sales.join(sales, Sale::day, s -> s.day + 1, (a, b) -> a).write(CSV);
        };
    assertThat(explain(twice, "/sales")).containsOnlyOnce("distinct").contains("stage 2 of 2");
  }

  @Test
  void theSummaryHasEachStagesRows(@TempDir Path folder) throws Exception {
    Files.writeString(folder.resolve("s"), "customer,total,Day #\n1,5,2\n1,6,3\n2,9,2\n2,9,1\n");
    Files.writeString(folder.resolve("c"), "id,name\n1,a\n2,b\n");
    Map<String, Long> counters =
        LocalRunner.run(
            BEST,
            List.of(folder + "/s", folder + "/c"),
            folder + "/out",
            Map.of("output.kind", "json-lines", "job.reducers", "3"));
    assertThat(Outputs.lines(folder.resolve("out")))
        .containsExactly("{\"name\":\"a\",\"total\":11}");
    assertThat(counters)
        .containsEntry("stage 1 rows in", 6L)
        .containsEntry("stage 1 rows out", 3L)
        .containsEntry("stage 2 rows in", 3L)
        .containsEntry("stage 2 rows out", 2L)
        .containsEntry("stage 3 rows out", 1L)
        .containsKey("stage 3 milliseconds")
        .doesNotContainKey(Counters.MAP_OUTPUT_RECORDS);
  }
}
