package dev.troupe.mapreduce.queries;

import static dev.troupe.mapreduce.api.OutputKind.CSV;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.pipeline.Condition;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows that an Optional needs its column in one file, wherever that lies. */
class OptionalColumnsTest {
  record Sale(long price, Optional<Long> discount, Optional<Integer> day) {}

  record Address(Optional<String> zip) {}

  record Customer(List<Address> addresses) {}

  static final class Net implements Job, Mapper<Long, Sale, Long, Nothing> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(Net.class).mapOnly();
    }

    @Override
    public void map(Long key, Sale sale, Context<Long, Nothing> out) {
      out.emit(sale.price - sale.discount.orElse(0L), Nothing.NOTHING);
    }
  }

  private static final Pipeline SALES = in -> in.read(Sale.class).write(CSV);
  private static final String OLD = "price,shop\n50,a\n";
  private static final String JSON = "{\"price\": 50, \"shop\": \"a\"}\n";

  @TempDir Path folder;

  private int paths;

  private String newPath() {
    return folder + "/" + ++paths;
  }

  /** A table with a day for each text. */
  private String table(List<String> texts, boolean packed) throws Exception {
    String table = newPath();
    for (int day = 0; day < texts.size(); day++) {
      Path file = Files.createDirectories(Path.of(table, "day=" + day)).resolve("file");
      try (OutputStream plain = Files.newOutputStream(file);
          OutputStream out = packed ? new GZIPOutputStream(plain) : plain) {
        out.write(texts.get(day).getBytes(UTF_8));
      }
    }
    return table;
  }

  private String table(String text) throws Exception {
    return table(List.of(text), false);
  }

  private void run(Pipeline pipeline, String... inputs) throws Exception {
    assertThat(LocalRunner.run(pipeline, List.of(inputs), newPath(), Map.of())).isNotEmpty();
  }

  private void runJob(String input, Map<String, String> parameters) throws Exception {
    var job =
        JobBuilder.describe(new Net(), List.of(input), newPath(), parameters, Optional.empty());
    assertThat(LocalRunner.run(job, getClass().getClassLoader())).isNotEmpty();
  }

  @Test
  void oneThatNoFileHasIsRefused() throws Exception {
    String json = "{\"price\": 50, \"discont\": 10}\n";
    for (String text : List.of("discont,price\n10,50\n", json, json.repeat(10_000))) {
      for (boolean packed : List.of(false, true)) {
        String input = table(List.of(OLD, text, OLD), packed);
        assertThatThrownBy(() -> run(SALES, input))
            .hasMessageStartingWith("OptionalColumnsTest.java:")
            .hasMessageContaining("no column discount in any file")
            .hasMessageContaining("did you mean discont");
        assertThatThrownBy(() -> runJob(input, Map.of()))
            .isInstanceOf(InvalidJobException.class)
            .hasMessageContaining("-D input.absent-columns=discount");
        runJob(input, Map.of("input.absent-columns", "discount"));
      }
    }
  }

  @Test
  void oneFileOrOneRowWithItIsEnough() throws Exception {
    String rare = JSON.repeat(10_000) + "{\"price\": 50, \"discount\": 10}";
    for (int place = 0; place < 5; place++) {
      List<String> texts = new ArrayList<>(Collections.nCopies(4, place < 2 ? OLD : JSON));
      texts.add(place, place % 2 == 0 ? "price,Discount\n50,10\n" : rare);
      String input = table(texts, place == 3);
      runJob(input, Map.of());
      run(
          in -> in.read(Sale.class).where(Sale::day, Condition.present(Condition.is(0))).write(CSV),
          input);
    }
    run(SALES, table(OLD), table("price,discount\n"));
  }

  @Test
  void soIsARecordThatReadsAllColumns() throws Exception {
    run(SALES, table("price\n50\n"));
  }

  @Test
  void aFieldWithinAColumnCountsToo() throws Exception {
    Pipeline customers = in -> in.read(Customer.class).write(CSV);
    for (String text :
        List.of(
            "{\"addresses\": [{\"town\": 1}]}\n{\"addresses\": [{\"%s\": \"1\"}]}",
            "addresses\n\"[{\"\"town\"\": 1}]\"\n\"[{\"\"%s\"\": \"\"1\"\"}]\"\n")) {
      run(customers, table(text.formatted("zip")));
      assertThatThrownBy(() -> run(customers, table(text.formatted("zpi"))))
          .hasMessageContaining("no column addresses.zip");
    }
  }
}
