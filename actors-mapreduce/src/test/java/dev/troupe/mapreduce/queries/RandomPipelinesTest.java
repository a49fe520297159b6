package dev.troupe.mapreduce.queries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.queries.RandomQuery.Row;
import dev.troupe.mapreduce.task.LocalRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds seeded pipelines equal to their plain evaluation. {@code -Dpipelines.seeds=N} and {@code
 * -Dpipelines.from-seed=N} choose others.
 */
class RandomPipelinesTest {
  private static final long FROM = Long.getLong("pipelines.from-seed", 1);

  private static LongStream seeds(long usual) {
    return LongStream.range(FROM, FROM + Long.getLong("pipelines.seeds", usual));
  }

  @Test
  void onListsAndAsJobsWhateverTheFiles(@TempDir Path folder) throws Exception {
    long lastAsJobs = seeds(7).max().orElseThrow();
    for (long seed : seeds(15).toArray()) {
      RandomQuery query = new RandomQuery();
      List<Object> listed =
          InMemory.run(
              query,
              RandomQuery.parameters(seed),
              RandomQuery.inputs(seed).toArray(List<?>[]::new));
      check(seed, query, listed);
      if (seed > lastAsJobs) {
        continue;
      }
      Map<String, String> few = run(seed, 1, "never", folder.resolve(seed + "-few"));
      assertThat(few.values().stream().flatMap(String::lines).map(line -> parse(line)).toList())
          .as("seed %s", seed)
          .isEqualTo(listed);
      Map<String, String> many = run(seed, 5, "always", folder.resolve(seed + "-many"));
      if (query.ordered || few.keySet().stream().anyMatch(name -> name.startsWith("part-m"))) {
        // Ranges follow a sample of the files, and a stage that only maps has a part for each.
        assertThat(String.join("", many.values()))
            .as("seed %s", seed)
            .isEqualTo(String.join("", few.values()));
      } else {
        assertThat(many).as("seed %s", seed).isEqualTo(few);
      }
    }
  }

  @Test
  void severalOutputsEachHaveTheirOwnRows() {
    for (long seed : seeds(5).toArray()) {
      RandomQuery query = new RandomQuery();
      Map<String, String> parameters = new TreeMap<>(RandomQuery.parameters(seed));
      parameters.put("outputs", "4");
      Map<String, List<Object>> listed =
          InMemory.runAll(query, parameters, RandomQuery.inputs(seed).toArray(List<?>[]::new));
      assertThat(listed.keySet()).isEqualTo(query.expectedByName.keySet());
      check(seed, query, listed.get("m"));
      query.expectedByName.forEach(
          (name, rows) ->
              assertThat(lines(listed.get(name), false))
                  .as("seed %s, output %s", seed, name)
                  .isEqualTo(lines(rows, false)));
    }
  }

  private static void check(long seed, RandomQuery query, List<?> actual) {
    assertThat(lines(actual, query.ordered))
        .as("seed %s", seed)
        .isEqualTo(lines(query.expected, query.ordered));
  }

  private static List<String> lines(List<?> rows, boolean ordered) {
    Stream<String> lines = rows.stream().map(Object::toString);
    return (ordered ? lines : lines.sorted()).toList();
  }

  /** The output's files, for inputs that are cut into so many. */
  private static Map<String, String> run(long seed, int files, String joinFilter, Path folder)
      throws Exception {
    List<String> inputs = new ArrayList<>();
    for (List<Row> rows : RandomQuery.inputs(seed)) {
      Path input = Files.createDirectories(folder.resolve("in-" + inputs.size()));
      for (int i = 0; i < files; i++) {
        List<Row> part = rows.subList(rows.size() * i / files, rows.size() * (i + 1) / files);
        Files.write(input.resolve(i + ".jsonl"), part.stream().map(Row::toString).toList());
      }
      inputs.add(input.toString());
    }
    Map<String, String> parameters = new TreeMap<>(RandomQuery.parameters(seed));
    parameters.put("job.join-filter", joinFilter);
    LocalRunner.run(new RandomQuery(), inputs, folder.resolve("out").toString(), parameters);
    return Outputs.of(folder.resolve("out"));
  }

  private static Row parse(String line) {
    JsonValue json = JsonValue.parse(line);
    return new Row(
        json.get("key").isNull() ? Optional.empty() : Optional.of(json.get("key").asLong()),
        json.get("tag").asString(),
        json.get("n").asLong(),
        json.get("x").asDouble());
  }
}
