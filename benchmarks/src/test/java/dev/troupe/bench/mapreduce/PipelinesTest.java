package dev.troupe.bench.mapreduce;

import static java.math.BigDecimal.ONE;
import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.tables.Answer;
import dev.troupe.bench.tables.Row;
import dev.troupe.bench.tables.TpchTables;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the measured pipelines with plain loops, and with the hand-written jobs. */
class PipelinesTest {
  private static final LocalDate MARCH_15 = LocalDate.of(1995, 3, 15);

  @TempDir private static Path folder;
  private static URLClassLoader programs;
  private static List<Row> items;
  private static Map<Long, Row> orders;
  private static Map<Long, Row> customers;

  @BeforeAll
  static void prepare() throws IOException {
    URL[] jar = {JobSources.jar(folder.resolve("jar")).toUri().toURL()};
    programs = new URLClassLoader(jar, PipelinesTest.class.getClassLoader());
    Tables.write(folder.resolve("tables"), 5_000);
    TpchTables.write(folder.resolve("tpch"), 40_000);
    items = Row.allOf(folder.resolve("tpch/lineitem"));
    orders = Row.byKey(folder.resolve("tpch/orders"), "o_orderkey");
    customers = Row.byKey(folder.resolve("tpch/customer"), "c_custkey");
  }

  @AfterAll
  static void closeJar() throws IOException {
    programs.close();
  }

  private static Path run(String name, JobKind kind) throws Exception {
    Path input = folder.resolve(kind.isQuery() ? "tpch" : "tables");
    List<String> inputs = kind.partsOf(input).stream().map(Path::toString).toList();
    String output = folder.resolve(name).toString();
    Object program = programs.loadClass(name).getConstructor().newInstance();
    if (program instanceof Job job) {
      LocalRunner.run(
          JobBuilder.describe(job, inputs, output, Map.of(), Optional.empty()), programs);
    } else {
      LocalRunner.run((Chain) program, inputs, output, Map.of());
    }
    return Path.of(output);
  }

  private static void assertAnswers(JobKind query, int count, Stream<List<Object>> rows)
      throws Exception {
    Answer answer = Answer.read(run(JobSources.program(query), query));
    assertThat(answer.rows()).hasSize(count);
    assertThat(answer.differenceFrom(new Answer(rows.toList()))).isEmpty();
  }

  private static BigDecimal revenue(Row item) {
    return item.decimal("l_extendedprice").multiply(ONE.subtract(item.decimal("l_discount")));
  }

  private static BigDecimal sum(List<Row> rows, Function<Row, BigDecimal> value) {
    return rows.stream().map(value).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static Answer.Mean mean(List<Row> rows, String column) {
    return new Answer.Mean(sum(rows, row -> row.decimal(column)).doubleValue() / rows.size());
  }

  @ParameterizedTest
  @EnumSource(names = {"TABLE_SUM", "TABLE_JOIN"})
  void aPipelineHasTheRowsOfTheHandWrittenJob(JobKind kind) throws Exception {
    assertThat(Tables.digest(run(JobSources.program(kind), kind)))
        .isEqualTo(Tables.digest(run(JobSources.handWritten(kind), kind)))
        .doesNotStartWith("[0,");
  }

  @Test
  void q1() throws Exception {
    Map<String, List<Row>> groups = new TreeMap<>();
    for (Row item : items) {
      if (!item.date("l_shipdate").isAfter(LocalDate.of(1998, 12, 1).minusDays(90))) {
        String key = item.text("l_returnflag") + item.text("l_linestatus");
        groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(item);
      }
    }
    assertAnswers(JobKind.Q1, 4, groups.values().stream().map(PipelinesTest::summary));
  }

  private static List<Object> summary(List<Row> group) {
    return List.of(
        group.get(0).text("l_returnflag"),
        group.get(0).text("l_linestatus"),
        sum(group, item -> item.decimal("l_quantity")),
        sum(group, item -> item.decimal("l_extendedprice")),
        sum(group, PipelinesTest::revenue),
        sum(group, item -> revenue(item).multiply(ONE.add(item.decimal("l_tax")))),
        mean(group, "l_quantity"),
        mean(group, "l_extendedprice"),
        mean(group, "l_discount"),
        group.size());
  }

  @Test
  void q3() throws Exception {
    Map<Long, BigDecimal> revenues = new TreeMap<>();
    for (Row item : items) {
      Row order = orders.get(item.number("l_orderkey"));
      if (item.date("l_shipdate").isAfter(MARCH_15)
          && order.date("o_orderdate").isBefore(MARCH_15)
          && customers.get(order.number("o_custkey")).text("c_mktsegment").equals("BUILDING")) {
        revenues.merge(item.number("l_orderkey"), revenue(item), BigDecimal::add);
      }
    }
    Function<Long, LocalDate> date = key -> orders.get(key).date("o_orderdate");
    assertAnswers(
        JobKind.Q3,
        10,
        revenues.keySet().stream()
            .sorted(comparing((Long key) -> revenues.get(key), reverseOrder()).thenComparing(date))
            .limit(10)
            .map(key -> List.of(key, date.apply(key), 0, revenues.get(key))));
  }

  @Test
  void q6() throws Exception {
    List<Row> chosen =
        items.stream()
            .filter(item -> item.date("l_shipdate").getYear() == 1994)
            .filter(item -> item.decimal("l_discount").toString().matches("0\\.0[567]"))
            .filter(item -> item.number("l_quantity") < 24)
            .toList();
    assertThat(chosen).isNotEmpty();
    BigDecimal total =
        sum(chosen, item -> item.decimal("l_extendedprice").multiply(item.decimal("l_discount")));
    assertAnswers(JobKind.Q6, 1, Stream.of(List.of(total)));
  }

  @Test
  void q10() throws Exception {
    Map<Long, Row> nations = Row.byKey(folder.resolve("tpch/nation"), "n_nationkey");
    Map<Long, BigDecimal> losses = new TreeMap<>();
    for (Row item : items) {
      Row order = orders.get(item.number("l_orderkey"));
      LocalDate day = order.date("o_orderdate");
      if (item.text("l_returnflag").equals("R")
          && day.getYear() == 1993
          && day.getMonthValue() >= 10) {
        losses.merge(order.number("o_custkey"), revenue(item), BigDecimal::add);
      }
    }
    assertAnswers(
        JobKind.Q10,
        20,
        losses.keySet().stream()
            .sorted(comparing(losses::get, reverseOrder()))
            .limit(20)
            .map(key -> returner(customers.get(key), losses.get(key), nations)));
  }

  private static List<Object> returner(Row customer, BigDecimal loss, Map<Long, Row> nations) {
    return List.of(
        customer.number("c_custkey"),
        customer.text("c_name"),
        loss,
        customer.decimal("c_acctbal"),
        nations.get(customer.number("c_nationkey")).text("n_name"),
        customer.text("c_address"),
        customer.text("c_phone"),
        customer.text("c_comment"));
  }

  @Test
  void theHourHasTwentyDifferentPipelinesThatReadTheTablesOfTheirSql() throws IOException {
    List<Question> hour = Question.hour();
    assertThat(hour).extracting(Question::sql).hasSize(20).doesNotHaveDuplicates();
    for (Question question : hour) {
      long reads = question.source().lines().filter(line -> line.contains("in.read(")).count();
      assertThat(question.tables()).as(question.name()).hasSize((int) reads);
    }
  }

  @Test
  void q3HasAtMostFifteenLinesBesideItsRecordsAndImports() throws IOException {
    String source = JobSources.ALL.text("Q3.java");
    long define = source.substring(source.indexOf("public Output define")).lines().count();
    assertThat(1 + define).isLessThanOrEqualTo(15);
  }
}
