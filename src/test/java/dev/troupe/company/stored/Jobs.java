package dev.troupe.company.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.company.example.Revenue;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * MapReduce's jobs. At the kill, one has finished its map tasks and runs its reduce task in the
 * node's only slot. The others wait for that slot, each with other classes in the journal.
 */
final class Jobs implements Subject {
  private static final int FORMAT_WITH_STREAMING_AND_GROUPS = 3;
  private static final int FORMAT_WITH_TABLES = 4;
  private static final String ONE_REDUCER = "-Djob.reducers=1";
  private static final String TEXT = "/inputs/text";
  private static final Map<String, String> INPUTS =
      Map.of(
          "text/1", "to be or\n",
          "text/2", "not to be\n",
          "orders.csv", "customer,total\n1,2.50\n2,1.00\n1,4.25\n",
          "customers.csv", "id,name\n1,Ann\n2,Bob\n");

  @Override
  public int firstFormat() {
    return 2;
  }

  @Override
  public boolean isInBackups(int format) {
    return false;
  }

  @Override
  public void write(Node node, String round) throws IOException {
    node.troupe("gfs", "put", node.file("text", round + " or " + round), "/text-" + round);
    node.troupe("mr", "wordcount", ONE_REDUCER, "/text-" + round, "/counts-" + round);
  }

  @Override
  public void check(Node node, String round) throws IOException {
    assertThat(Tree.read(node, "gfs", "/counts-" + round).get("part-r-00000").lines())
        .containsExactlyInAnyOrder(round + "\t2", "or\t1");
    assertThat(jobs(node))
        .filteredOn(job -> job.path("output").asText().equals("/counts-" + round))
        .map(job -> job.path("phase").asText())
        .containsExactly("done");
  }

  @Override
  public void leaveUnfinished(Node node) throws IOException {
    node.troupe("gfs", "put", "-r", Tree.write(node.scratch("inputs"), INPUTS), "/inputs");
    Path hold = Files.createFile(node.top().resolve("hold"));
    submit(node, "held", own(node, HeldCount.class, "-Dhold=" + hold, TEXT));
    Await.eventually("the reduce task waits", Cli.LIMIT, () -> Files.size(hold) > 0);
    submit(node, "sorted", Stream.of("sort", TEXT));
    if (node.format() >= FORMAT_WITH_STREAMING_AND_GROUPS) {
      submit(node, "grouped", own(node, FirstWords.class, TEXT));
      submit(node, "streamed", Stream.of("streaming", "--mapper=tr o 0", "--reducer=cat", TEXT));
    }
    if (node.format() >= FORMAT_WITH_TABLES) {
      String[] tables = {"-Doutput.kind=csv", "/inputs/orders.csv", "/inputs/customers.csv"};
      submit(node, "joined", own(node, Revenue.class, tables));
      leaveFirstStepOfConversion(node);
    }
    assertThat(unfinished(node)).hasSize(jobsInFlight(node));
  }

  /** A chain ends with its command, but the job of its current step goes on. */
  private static void leaveFirstStepOfConversion(Node node) {
    Process chain = node.start("mr", "convert", "/inputs/orders.csv", "/converted").process();
    Await.eventually(
        "its job waits", Cli.LIMIT, () -> unfinished(node).size() == jobsInFlight(node));
    chain.destroyForcibly().onExit().join();
  }

  @Override
  public void checkAfterKill(Node node) throws IOException {
    Await.eventually("all jobs end", Cli.LIMIT, () -> unfinished(node).isEmpty());
    assertThat(jobs(node))
        .filteredOn(job -> !job.toString().contains(DeltaTables.FOLDER))
        .hasSize(List.of(EARLY, LATE).size() + jobsInFlight(node))
        .allSatisfy(job -> assertThat(job.path("phase").asText()).as("%s", job).isEqualTo("done"));
    Map<String, String> parts = Tree.read(node, "gfs", "/outputs");
    parts.keySet().removeIf(name -> !name.contains("/part-"));
    assertThat(parts).isEqualTo(outputs(node));
  }

  private static Map<String, String> outputs(Node node) {
    Map<String, String> parts = new TreeMap<>();
    parts.put("held/part-r-00000", "be\t2\nnot\t1\nor\t1\nto\t2\n");
    parts.put("sorted/part-r-00000", "not to be\nto be or\n");
    if (node.format() >= FORMAT_WITH_STREAMING_AND_GROUPS) {
      parts.put("grouped/part-r-00000", "2\tbe\n3\tnot\n");
      parts.put("streamed/part-r-00000", "n0t t0 be\t\nt0 be 0r\t\n");
    }
    if (node.format() >= FORMAT_WITH_TABLES) {
      parts.put("joined/part-r-00000.csv", "name,total\nAnn,6.75\nBob,1.00\n");
    }
    return parts;
  }

  private static int jobsInFlight(Node node) {
    return outputs(node).size() + (node.format() >= FORMAT_WITH_TABLES ? 1 : 0);
  }

  private static void submit(Node node, String output, Stream<String> job) {
    Stream<String> rest = Stream.of("/outputs/" + output, "--background", ONE_REDUCER);
    node.troupe(Stream.of(Stream.of("mr"), job, rest).flatMap(words -> words).toArray());
  }

  /** Compiles a job against the release's jars, and returns the words that run it. */
  private static Stream<String> own(Node node, Class<?> job, String... words) throws IOException {
    Path classes = node.scratch("classes");
    Path jar = node.scratch(job.getSimpleName() + ".jar");
    String source = "java/" + job.getName().replace('.', '/') + ".java";
    Path jars = node.release().orElseThrow().jar();
    tool("javac", "-proc:none", "--release", "17", "-cp", "" + jars, "-d", "" + classes, source);
    tool("jar", "--create", "--no-manifest", "--file=" + jar, "-C", "" + classes, ".");
    Stream<String> run = Stream.of("run", "--jar=" + jar, "--job=" + job.getName());
    return Stream.concat(run, Stream.of(words));
  }

  private static void tool(String name, String... arguments) {
    ToolProvider tool = ToolProvider.findFirst(name).orElseThrow();
    assertThat(tool.run(System.out, System.err, arguments)).as(name).isZero();
  }

  private static List<JsonNode> jobs(Node node) {
    return node.json("mr", "list").findParents("phase");
  }

  private static List<JsonNode> unfinished(Node node) {
    List<String> ends = List.of("done", "failed");
    return jobs(node).stream().filter(job -> !ends.contains(job.path("phase").asText())).toList();
  }
}
