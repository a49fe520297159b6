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
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * MapReduce's jobs. At the kill, one has finished its map tasks and runs its reduce task, and a
 * chain and a pipeline are in their second steps. These take all of the node's slots. The others
 * wait for one, each with other classes in the journal.
 */
final class Jobs implements Subject {
  private static final int FORMAT_WITH_STREAMING_AND_GROUPS = 3;
  private static final int FORMAT_WITH_TABLES = 4;
  private static final int FORMAT_WITH_BACKGROUND_CHAINS = 5;
  private static final int FORMAT_WITH_RANKS = 6;
  private static final String ORDERS = "/inputs/orders.csv";
  private static final String CUSTOMERS = "/inputs/customers.csv";
  private static final String ONE_REDUCER = "-Djob.reducers=1";
  private static final String TEXT = "/inputs/text";
  private static final Map<String, String> INPUTS =
      Map.of(
          "text/1", "to be or\n",
          "text/2", "not to be\n",
          "orders.csv", "customer,total\n1,2.50\n2,1.00\n1,4.25\n",
          "customers.csv", "id,name\n1,Ann\n2,Bob\n");

  /** Returns how many slots the node needs for the tasks that wait at the kill. */
  static int slots(int format) {
    return format >= FORMAT_WITH_BACKGROUND_CHAINS ? 3 : 1;
  }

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
    if (node.format() >= FORMAT_WITH_BACKGROUND_CHAINS) {
      hold(node, "chained", HeldChain.class, TEXT);
      String timeout = "-Djob.silence-seconds=600";
      hold(node, "piped", HeldSales.class, timeout, "-Dtitle=Dr.", ORDERS, CUSTOMERS);
    }
    hold(node, "held", HeldCount.class, TEXT);
    if (node.format() >= FORMAT_WITH_RANKS) {
      submit(node, "ranked", own(node, RankedOrders.class, ORDERS, CUSTOMERS));
    }
    submit(node, "sorted", Stream.of("sort", TEXT));
    if (node.format() >= FORMAT_WITH_STREAMING_AND_GROUPS) {
      submit(node, "grouped", own(node, FirstWords.class, TEXT));
      submit(node, "streamed", Stream.of("streaming", "--mapper=tr o 0", "--reducer=cat", TEXT));
    }
    if (node.format() >= FORMAT_WITH_TABLES) {
      submit(node, "joined", own(node, Revenue.class, "-Doutput.kind=csv", ORDERS, CUSTOMERS));
      leaveFirstStepOfConversion(node);
    }
    assertThat(unfinished(node)).hasSize(jobsInFlight(node));
  }

  /** Submits a program, and returns when one of its tasks waits for a file's removal. */
  private static void hold(Node node, String output, Class<?> program, String... words)
      throws IOException {
    Path hold = Files.createFile(node.top().resolve("hold-" + output));
    submit(node, output, Stream.concat(own(node, program, words), Stream.of("-Dhold=" + hold)));
    Await.eventually("a task of " + output + " waits", Cli.LIMIT, () -> Files.size(hold) > 0);
  }

  /** A chain in the foreground ends with its command, but the job of its current step goes on. */
  private static void leaveFirstStepOfConversion(Node node) {
    Process chain = node.start("mr", "convert", ORDERS, "/converted").process();
    Await.eventually(
        "its job waits", Cli.LIMIT, () -> unfinished(node).size() == jobsInFlight(node));
    chain.destroyForcibly().onExit().join();
  }

  @Override
  public void checkAfterKill(Node node) throws IOException {
    Await.eventually("all jobs end", Cli.LIMIT, () -> unfinished(node).isEmpty());
    assertThat(jobs(node))
        .filteredOn(job -> !job.path("output").asText().startsWith(DeltaTables.FOLDER))
        .hasSize(
            List.of(EARLY, LATE).size()
                + RewrittenTables.storedJobs(node.format())
                + jobsInFlight(node))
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
    if (node.format() >= FORMAT_WITH_BACKGROUND_CHAINS) {
      parts.put("chained/part-r-00000", "be\t1\nnot\t1\nor\t1\nto\t1\n");
      parts.put(
          "piped/part-r-00000.csv",
          "name,orders,spent,largest\nDr.Bob,1,1.00,1.00\nDr.Ann,2,6.75,4.25\n");
    }
    if (node.format() >= FORMAT_WITH_RANKS) {
      parts.put("ranked/ranks/part-r-00000.csv", "customer,total,rank\n1,4.25,1\n1,2.50,2\n");
      parts.put("ranked/medians/part-r-00000.csv", "customer,median\n1,3.375\n");
    }
    return parts;
  }

  private static int jobsInFlight(Node node) {
    long folders =
        outputs(node).keySet().stream().map(part -> part.split("/", 2)[0]).distinct().count();
    return (int) folders + (node.format() >= FORMAT_WITH_TABLES ? 1 : 0);
  }

  private static void submit(Node node, String output, Stream<String> job) {
    Stream<String> rest = Stream.of("/outputs/" + output, "--background", ONE_REDUCER);
    node.troupe(Stream.of(Stream.of("mr"), job, rest).flatMap(words -> words).toArray());
  }

  /** Compiles a job against the release's jars, and returns the words that run it. */
  private static Stream<String> own(Node node, Class<?> job, String... words) throws IOException {
    Path jar = node.scratch(job.getSimpleName() + ".jar");
    node.release().orElseThrow().compile(job, jar);
    Stream<String> run = Stream.of("run", "--jar=" + jar, "--job=" + job.getName());
    return Stream.concat(run, Stream.of(words));
  }

  private static List<JsonNode> jobs(Node node) {
    return StreamSupport.stream(node.json("mr", "list").path("jobs").spliterator(), false).toList();
  }

  private static List<JsonNode> unfinished(Node node) {
    List<String> ends = List.of("done", "failed");
    return jobs(node).stream().filter(job -> !ends.contains(job.path("phase").asText())).toList();
  }
}
