package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's pipeline from its source, and a pipeline that is too large for its heap. */
@Tag("mapreduce")
@Tag("processes")
@Order(SharedNode.LAST)
class WriteAPipelineTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final String SINCE = "-Dsince=2026-01-01";

  /** One key has 80 % of a million rows, on either side, and the others are a group each. */
  private static final String SKEWED =
      """
      import static dev.troupe.mapreduce.pipeline.Aggregate.*;
      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.pipeline.*;
      import java.util.stream.*;
      public class Skewed implements Pipeline {
        record Row(long key, long id, double x, String filler) {}
        record Sum(long key, long rows, long ids, double x) {}
        static Row row(long id) { return new Row(id % 5 > 0 ? -1 : id, id, 1.0 / (id + 1), "x".repeat(60)); }
        public Output define(Inputs in) {
          var numbers = in.lines().map(Long::valueOf);
          var rows = numbers.flatMap(Row.class,
              n -> LongStream.range(1000 * n, 1000 * n + 1000).mapToObj(Skewed::row)::iterator);
          var keys = rows.filter(row -> row.key >= 0 || row.id == 1);
          var sums = rows.join(keys, Row::key, Row::key, (a, b) -> a)
              .union(keys.leftJoin(rows, Row::key, Row::key, (a, b) -> b.get()))
              .groupBy(Row::key).aggregate(Sum.class, count(), countDistinct(Row::id), sum(Row::x));
          return sums.write(OutputKind.CSV);
        }
      }
      """;

  @TempDir Path folder;
  private String source;

  @BeforeEach
  void copyThePage() throws IOException {
    String page =
        Files.readString(ProjectFiles.ROOT.resolve("docs/systems/mapreduce-pipelines.md"));
    var first = Pattern.compile("(?s)```java\\R(.*?)```").matcher(page).results().findFirst();
    source = file("BestCustomers.java", first.orElseThrow().group(1));
    file("orders/day=2025-12-31/a.csv", "customer,total\n2,900\n");
    file("orders/day=2026-01-01/a.csv", "customer,total\n1,0.10\n9,5\n2,0.25\n1,0.2\n");
    file("customers", "{\"id\": 1, \"name\": \"Lee, Ann\"}\n{\"id\": 2, \"name\": \"Bo\"}");
  }

  private String file(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private String at(String name) {
    return folder.resolve(name).toString();
  }

  private Map<String, String> parts(String output) throws IOException {
    Map<String, String> parts = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder.resolve(output))) {
      for (Path part : all.toList()) {
        parts.put(part.getFileName().toString(), Files.readString(part));
      }
    }
    return parts;
  }

  @Test
  void itRunsWithoutACluster() throws IOException {
    Cli.Outcome ended =
        Cli.execute(
            "mr", "run", "--local", SINCE, source, at("orders"), at("customers"), at("best"));
    Cli.execute("mr", "convert", "--local", "--to", "csv", at("best"), at("report")).expect(0);

    assertThat(ended.expect(0).out()).contains("6  stage 1 rows in", "2  stage 3 rows out");
    assertThat(String.join("", parts("report").values()).lines())
        .containsExactly("id,name,orders,spent", "1,\"Lee, Ann\",2,0.30", "2,Bo,1,0.25");
  }

  @Test
  void withoutAnOutputItPrintsWhatHeadWouldAndKeepsNothing() throws IOException {
    String[] run = {"mr", "run", "--local", SINCE, source, at("orders"), at("customers")};

    String shown = Cli.execute(run).expect(0).out();

    assertThat(shown.lines()).hasSize(4).last().asString().matches("2 +Bo +1 +0.25");
    assertThat(folder.toFile().list()).containsOnly("BestCustomers.java", "orders", "customers");
    assertThat(Cli.execute(with(run, "--key=k")).expect(2).err()).contains("need an output folder");
    Cli.execute(with(run, at("best"))).expect(0);
    assertThat(Cli.execute("gfs", "head", "--local", at("best")).expect(0).out()).isEqualTo(shown);
    assertThat(Cli.execute(with(run, at("best"))).expect(1).err()).contains("there already");
  }

  @Test
  void aPlainJobWithoutAnOutputPrintsItsFirstLines() throws IOException {
    Files.writeString(folder.resolve("words"), "a b a\n");
    Files.writeString(
        folder.resolve("Count.java"),
        """
        import dev.troupe.mapreduce.api.*;
        public class Count implements Job {
          public void define(JobBuilder job) { new dev.troupe.mapreduce.jobs.WordCount().define(job); }
        }
        """);
    String[] run = {"mr", "run", "--local", "-Djob.reducers=1", at("Count.java"), at("words")};

    assertThat(Cli.execute(run).expect(0).out()).isEqualTo("a\t2\nb\t1\n");
    Files.copy(folder.resolve("words"), folder.resolve("copy"));
    String twice =
        Cli.execute(with(with(with(run, at("copy")), "--head=1"), "--json")).expect(0).out();
    assertThat(twice).containsIgnoringWhitespaces("\"lines\": [\"a\\t4\"]");
  }

  private static String[] with(String[] words, String more) {
    return Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new);
  }

  @Test
  void explainNeedsNoClusterAndNoInput() {
    assertThat(
            Cli.execute("mr", "run", "--explain", SINCE, source, "/a", "/b", "/c").expect(0).out())
        .contains(
            "stage 1 of 3: join at BestCustomers.java:",
            "read /a as Order, skipping folders and row groups by day",
            "write Best as PARQUET");
    assertThat(Cli.execute("mr", "run", "--explain", source, "/a", "/b", "/c").expect(1).err())
        .containsPattern("BestCustomers.java:\\d+: the job needs the parameter since");
  }

  @Test
  @Tag("slow")
  void neitherTheHeapNorTheSplitsChangeAByte() throws IOException {
    file("Skewed.java", SKEWED);
    Files.write(
        folder.resolve("numbers"),
        Stream.iterate(0, n -> n + 1).limit(1_000).map(String::valueOf).toList());
    TestCluster node = NODE.get().cluster;
    node.execute("gfs", "put", at("numbers"), "/numbers").expect(0);
    List<Map<String, String>> results = new ArrayList<>();
    for (String heap : List.of("64", "256")) {
      String splits = "-Djob.split-bytes=" + (results.isEmpty() ? 4_000 : 1_300);
      String output = "/" + heap;
      node.execute(
              "mr",
              "run",
              "-Djob.heap-megabytes=" + heap,
              splits,
              at("Skewed.java"),
              "/numbers",
              output)
          .expect(0);
      node.execute("gfs", "get", "-r", output, at(heap)).expect(0);
      results.add(parts(heap));
    }

    assertThat(results.get(0).equals(results.get(1))).as("equal files").isTrue();
    List<String> lines = results.get(0).values().stream().flatMap(String::lines).toList();
    assertThat(lines.size()).isEqualTo(4 + 200_001);
    assertThat(lines.stream().filter(line -> line.startsWith("-1,")))
        .singleElement()
        .asString()
        .startsWith("-1,1600000,800000,");
  }
}
