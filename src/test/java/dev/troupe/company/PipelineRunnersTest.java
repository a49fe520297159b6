package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.mapreduce.source.JobSource;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.pipeline.InMemory;
import dev.troupe.mapreduce.pipeline.Pipeline;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds a pipeline's rows equal in a unit test, with {@code --local} and on a cluster. {@code
 * -Dpipelines.seeds=N} and {@code -Dpipelines.from-seed=N} choose the random ones.
 */
@Tag("mapreduce")
@Tag("processes")
@Tag("slow")
@Order(SharedNode.LAST)
class PipelineRunnersTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final String QUERY = "dev.troupe.mapreduce.queries.RandomQuery";

  /** Each row behind the join takes so long that all of them take longer than the silence. */
  private static final String SLOW =
      """
      import dev.troupe.mapreduce.api.*;
      import dev.troupe.mapreduce.pipeline.*;
      public class Slow implements Pipeline {
        long millis;
        String slowly(String line, String other) {
          try { Thread.sleep(millis); } catch (InterruptedException e) { throw new AssertionError(e); }
          return line;
        }
        public Output define(Inputs in) {
          millis = in.parameters().get("millis", 0);
          return in.lines().join(in.lines(), line -> 1, line -> 1, this::slowly).write(OutputKind.TEXT);
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void randomPipelinesGiveTheSameRowsInTheSameOrder() throws Exception {
    Path source =
        ProjectFiles.ROOT.resolve(
            "actors-mapreduce/src/test/java/" + QUERY.replace('.', '/') + ".java");
    Path jar = JobSource.compile(source, List.of(), folder).jar();
    long from = Long.getLong("pipelines.from-seed", 1);
    try (JobLoader loader = JobLoader.of(List.of(jar))) {
      for (long seed = from; seed < from + Long.getLong("pipelines.seeds", 2); seed++) {
        compare((Pipeline) loader.chain(QUERY).orElseThrow(), jar, seed);
      }
    }
  }

  @SuppressWarnings("unchecked") // The query's class is only in its jar.
  private void compare(Pipeline query, Path jar, long seed) throws Exception {
    var inputs =
        (List<List<?>>) query.getClass().getMethod("inputs", long.class).invoke(null, seed);
    var parameters =
        (Map<String, String>)
            query.getClass().getMethod("parameters", long.class).invoke(null, seed);
    Path local = Files.createDirectory(folder.resolve("random-" + seed));
    for (int i = 0; i < inputs.size(); i++) {
      Files.write(local.resolve("in-" + i), inputs.get(i).stream().map(Object::toString).toList());
    }
    String remote = "/" + local.getFileName();
    TestCluster node = NODE.get().cluster;
    node.execute("gfs", "put", "-r", local.toString(), remote).expect(0);

    // The other runners filter the keys of every join that allows it.
    Map<String, String> unfiltered = new TreeMap<>(parameters);
    unfiltered.put("job.join-filter", "never");
    List<String> expected =
        rows(
            InMemory.run(query, unfiltered, inputs.toArray(List<?>[]::new)).stream()
                .map(Object::toString));
    Cli.execute(command(jar, parameters, local.toString(), "--local")).expect(0);
    assertThat(rowsIn(local.resolve("out"))).as("--local, seed %s", seed).isEqualTo(expected);
    node.execute(command(jar, parameters, remote)).expect(0);
    node.execute("gfs", "get", "-r", remote + "/out", local + "/fetched").expect(0);
    assertThat(rowsIn(local.resolve("fetched"))).as("cluster, seed %s", seed).isEqualTo(expected);
  }

  private static String[] command(
      Path jar, Map<String, String> parameters, String base, String... options) {
    List<String> words =
        new ArrayList<>(List.of("mr", "run", "--jar", jar.toString(), "--job", QUERY));
    words.addAll(List.of(options));
    parameters.forEach((name, value) -> words.add("-D" + name + "=" + value));
    Stream.of("in-0", "in-1", "in-2", "out").forEach(name -> words.add(base + "/" + name));
    return words.toArray(String[]::new);
  }

  private static List<String> rowsIn(Path output) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> parts = Files.list(output)) {
      for (Path part : parts.sorted().toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return rows(lines.stream());
  }

  /** Two programs may spell a double differently. */
  private static List<String> rows(Stream<String> lines) {
    return lines
        .map(JsonValue::parse)
        .map(
            row ->
                List.of(row.get("key"), row.get("tag"), row.get("n"), row.get("x").asDouble())
                    .toString())
        .toList();
  }

  @Test
  void aDriverPassesOnFieldsAndSlowRowsAreProgress() throws IOException {
    String source = Files.writeString(folder.resolve("Slow.java"), SLOW).toString();
    Files.writeString(folder.resolve("lines"), "a\n".repeat(7));
    TestCluster node = NODE.get().cluster;
    node.execute("gfs", "put", folder + "/lines", "/slow/in").expect(0);

    Cli.Outcome ended =
        node.execute(
                "mr",
                "run",
                "--key",
                "slow",
                "-Dmillis=130",
                "-Djob.silence-seconds=5",
                "-Djob.attempts=1",
                source,
                "/slow/in",
                "/slow/out")
            .expect(0);

    assertThat(ended.out()).contains("49  stage 1 rows out");
  }
}
