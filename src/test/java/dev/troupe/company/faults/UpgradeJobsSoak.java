package dev.troupe.company.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on three nodes that go from fd3f04f6 to this version, with the masters on either. */
@Tag("soak")
@EnabledIfSystemProperty(
    named = "upgrade.from",
    matches = ".+",
    disabledReason = "scripts/soak upgrade-jobs runs this")
@Tag("promises")
@Tag("processes")
class UpgradeJobsSoak {

  /** The versions differ on the CR and on the accent. Chunks end at several places of this line. */
  private static final String LINE = "first\rcafe\u0301s\n";

  private static final int LINES = 100_000;
  private static final String NEWER = "needs a newer version of Troupe on the masters' node";
  private static final String GZIP = "-Doutput.compression=gzip";

  private final Path old = Path.of(System.getProperty("upgrade.from"));
  private final Path next = Path.of(System.getProperty("upgrade.to"));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @AutoClose private Trio trio;
  private Commands troupe;

  @Test
  void eachJobKeepsTheRulesOfOneVersionOrSaysWhyItCannotRun() throws Exception {
    trio = new Trio(folder).withAllSystems().with("troupe.gfs.chunk-size = 64 KiB");
    troupe = new Commands(trio);
    Trio.ALL.forEach(node -> trio.startFrom(old, node));
    int last = awaitMasters();
    int first = (last + 1) % Trio.NODES;
    int second = (last + 2) % Trio.NODES;
    Path text = Files.writeString(folder.resolve("text"), LINE.repeat(LINES));
    troupe.run("gfs", "put", text, "/text").ok();

    // An old coordinator, and workers of both versions.
    stop(first);
    trio.startFrom(next, first);
    assertThat(awaitMasters()).isEqualTo(last);
    countOnAllNodes("/old-masters", "first", "cafe", "s");
    troupe.run("mr", "wordcount", GZIP, "/text", "/no").refused(NEWER);

    // Only a node with the latest entry of the masters' journal can lead.
    stop(second);
    troupe.run("gfs", "mkdir", "/latest-entry").ok();
    stop(last);
    trio.startFrom(next, second);
    awaitMastersOn(first);
    trio.startFrom(old, last);
    assertThat(awaitMasters()).isEqualTo(first);
    assertThat(countOnAllNodes("/new-masters", "first", "cafe", "s").err()).contains("old rules");

    // The old node takes over a job that it would run wrongly.
    stop(second);
    String mapOnly = startEndlessMapOnlyJob();
    stop(first);
    trio.startFrom(next, second);
    awaitMastersOn(last);
    Await.eventually("the map-only job ends", Trio.LIMIT, () -> status(mapOnly).contains("failed"));
    assertThat(status(mapOnly)).contains(NEWER);

    stop(last);
    trio.startFrom(next, first);
    trio.startFrom(next, last);
    awaitMasters();
    assertThat(countOnAllNodes("/all-new", "first", "caf\u00e9s").err()).doesNotContain("rules");
  }

  private void stop(int node) throws Exception {
    trio.process(node).terminate();
    trio.process(node).awaitExit(Trio.LIMIT);
  }

  private String masters(int seenFrom) {
    return trio.status(seenFrom).at("/services/gfs/master").asText();
  }

  private void awaitMastersOn(int node) {
    String name = "n" + (node + 1);
    Await.eventually("the masters are on " + name, Trio.LIMIT, () -> masters(node).equals(name));
  }

  /** The node of the masters, once all three serve and agree on it. */
  private int awaitMasters() {
    troupe.awaitServices();
    Await.eventually(
        "all name one node for the masters",
        Trio.LIMIT,
        () -> {
          Set<String> named = Trio.ALL.stream().map(this::masters).collect(Collectors.toSet());
          return named.size() == 1 && !named.contains("");
        });
    return Integer.parseInt(masters(0).substring(1)) - 1;
  }

  /** Each line must have given each of these words, and no other. */
  private Cli.Outcome countOnAllNodes(String output, String... words) throws IOException {
    List<Double> before = new ArrayList<>();
    for (int node : Trio.ALL) {
      before.add(attempts(node));
    }
    Cli.Outcome job = troupe.run("mr", "wordcount", "-Djob.reducers=1", "/text", output).ok();
    for (int node : Trio.ALL) {
      double least = before.get(node) + 2; // one may be the reduce task
      assertThat(attempts(node)).as("attempts of n%s", node + 1).isGreaterThanOrEqualTo(least);
    }
    Path result = folder.resolve(output.substring(1));
    troupe.run("gfs", "get", output + "/part-r-00000", result).ok();
    assertThat(Files.readAllLines(result))
        .containsExactlyInAnyOrderElementsOf(
            List.of(words).stream().map(word -> word + "\t" + LINES).toList());
    return job;
  }

  private double attempts(int node) throws IOException {
    URI metrics = URI.create("http://127.0.0.1:" + trio.place(node).http() + "/metrics");
    try (InputStream in = metrics.toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith("troupe_mapreduce_attempts_total"))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
          .sum();
    }
  }

  private String startEndlessMapOnlyJob() throws IOException {
    return troupe
        .run(
            "mr",
            "streaming",
            "--mapper=sleep 600",
            "--reducer=NONE",
            "--background",
            "--json",
            "/text",
            "/no")
        .ok()
        .json()
        .path("job")
        .asText();
  }

  private String status(String job) {
    Cli.Outcome said = troupe.run("mr", "status", job);
    return said.out() + said.err();
  }
}
