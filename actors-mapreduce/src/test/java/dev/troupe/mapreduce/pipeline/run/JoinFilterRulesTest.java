package dev.troupe.mapreduce.pipeline.run;

import static dev.troupe.mapreduce.api.OutputKind.TEXT;
import static dev.troupe.mapreduce.pipeline.Ordering.ascending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.Inputs;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.pipeline.Table;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class JoinFilterRulesTest {
  private static final Parameters USUAL = new Parameters(Map.of());
  private static final List<String> INPUTS = List.of("/left", "/right");

  private static Plan plan(UnaryOperator<Table<String>> right) {
    Pipeline pipeline =
        in -> in.lines(0).join(right.apply(in.lines(1)), a -> a, b -> b, (a, b) -> a).write(TEXT);
    return Inputs.plan(pipeline, 2, USUAL).plan();
  }

  private static JoinHalves join(Plan plan) {
    return JoinHalves.of(plan, plan.stage(plan.stages().size())).orElseThrow();
  }

  private static boolean mayHelp(UnaryOperator<Table<String>> right) {
    Plan plan = plan(right);
    return JoinFilterRules.mayHelp(plan, join(plan), INPUTS, USUAL);
  }

  private static Table<String> some(Table<String> all) {
    return all.filter(line -> line.isEmpty());
  }

  private static Table<String> within(Table<String> all, Table<String> small) {
    return all.join(small.broadcast(), a -> a, b -> b, (a, b) -> a);
  }

  @Test
  void onlyARightTableThatHasLostRowsMayHelp() {
    assertThat(mayHelp(all -> some(all))).isTrue();
    assertThat(mayHelp(all -> some(all).distinct())).isTrue();
    assertThat(mayHelp(all -> all.top(9, ascending((String line) -> line)))).isTrue();
    assertThat(mayHelp(all -> within(all, some(all)))).isTrue();

    assertThat(mayHelp(all -> all)).isFalse();
    assertThat(mayHelp(all -> all.distinct())).isFalse();
    assertThat(mayHelp(all -> within(all, all))).isFalse();
    assertThat(mayHelp(all -> some(all).union(all))).isFalse();
  }

  @Test
  void notWithOneInputOnBothSidesOrInASmallHeap() {
    Plan plan = plan(all -> some(all));
    Parameters small = new Parameters(Map.of("job.heap-megabytes", "64"));

    assertThat(JoinFilterRules.mayHelp(plan, join(plan), List.of("/a", "/a"), USUAL)).isFalse();
    assertThat(JoinFilterRules.mayHelp(plan, join(plan), INPUTS, small)).isFalse();
  }

  private static boolean pays(long leftMegabytes, long rightMegabytes) {
    JoinHalves join = join(plan(all -> some(all)));
    return JoinFilterRules.pays(
        join, feed -> (join.left().contains(feed) ? leftMegabytes : rightMegabytes) << 20, USUAL);
  }

  @Test
  void itPaysIfTheLeftTableIsLargeAndMuchTheLarger() {
    assertThat(pays(390, 80)).isTrue();
    assertThat(pays(60, 1)).isFalse();
    assertThat(pays(390, 200)).isFalse();
    assertThat(pays(1_000_000, 10_000)).isFalse();
  }
}
