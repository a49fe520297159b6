package dev.troupe.app.node;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.aurora.AuroraMeters;
import dev.troupe.app.craq.CraqMeters;
import dev.troupe.app.json.Json;
import dev.troupe.app.kv.Endpoint;
import dev.troupe.app.kv.StoreClient;
import dev.troupe.app.metrics.NodeMetrics;
import dev.troupe.app.node.health.CertificateWatchTest;
import dev.troupe.app.place.Place;
import dev.troupe.app.tx.TxGauges;
import dev.troupe.app.vm.VmMeters;
import dev.troupe.aurora.session.SqlCounters;
import dev.troupe.aurora.volume.VolumeCounters;
import dev.troupe.aurora.volume.VolumeStatus;
import dev.troupe.craq.CraqCounters;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.testing.Await;
import dev.troupe.tx.HostedCoordinator;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with the real store in this JVM, as operators see and change them. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("raft")
@Tag("node")
@Tag("cluster")
class OperationsTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  /** One line of Prometheus' text format, 0.0.4: name, labels, value. */
  private static final Pattern SAMPLE =
      Pattern.compile(
          "([a-zA-Z_:][a-zA-Z0-9_:]*)"
              + "(\\{(?:[a-zA-Z_][a-zA-Z0-9_]*=\"(?:[^\"\\\\\\n]|\\\\.)*\",?)*\\})?"
              + " (\\S+)");

  private static final Pattern COMMENT =
      Pattern.compile("# (HELP|TYPE) [a-zA-Z_:][a-zA-Z0-9_:]* .+");

  @TempDir static Path folder;
  private static NodesInThisJvm nodes;
  private final HttpClient http = HttpClient.newHttpClient();

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(folder, "troupe.node.with = [s3]");
    nodes = new NodesInThisJvm(folder, 3, AllServices::start);
    nodes.remember();
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  private HttpResponse<String> get(int node) throws Exception {
    return get(nodes.places().get(node), "/metrics");
  }

  private HttpResponse<String> get(Place place, String path) throws Exception {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + place.http() + path))
            .timeout(LIMIT)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** All samples by name and labels; fails if a line is none, or stands there twice. */
  private Map<String, Double> metrics(int node) {
    try {
      Map<String, Double> samples = new TreeMap<>();
      for (String line : get(node).body().split("\n")) {
        if (COMMENT.matcher(line).matches()) {
          continue;
        }
        Matcher sample = SAMPLE.matcher(line);
        assertThat(sample.matches()).as(line).isTrue();
        String name = sample.group(1) + Optional.ofNullable(sample.group(2)).orElse("");
        double value = Double.parseDouble(sample.group(3).replace("+Inf", "Infinity"));
        assertThat(samples.put(name, value)).as(line).isNull();
      }
      return samples;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Labels, in the order of their names, with %s for this node's member. Not a number where there
   * is none, as of a member that is too busy to answer in time, or leads no more.
   */
  private double metric(int node, String name, String labels) {
    String key = name + "{" + labels.formatted("n" + (node + 1)) + "}";
    return metrics(node).getOrDefault(key, Double.NaN);
  }

  private double lag(int leader, int follower) {
    return metric(
        leader,
        "troupe_raft_follower_lag_entries",
        "follower=\"n%d\",group=\"kv\",member=\"%%s\"".formatted(follower + 1));
  }

  private double won(int node) {
    return metric(node, "troupe_raft_elections_won_total", "group=\"kv\",member=\"%s\"");
  }

  private void write(int node, int keys) {
    List<Endpoint> alone = List.of(Endpoint.of(nodes.places().get(node)));
    try (StoreClient client = new StoreClient(alone, Optional.empty(), LIMIT)) {
      for (int i = 0; i < keys; i++) {
        client.write("SET", "key" + i, "value");
      }
    }
  }

  @Test
  @Order(1)
  void electionsAreSeenInTextThatParses() throws Exception {
    assertThat(get(0).headers().firstValue("content-type").orElseThrow())
        .startsWith("text/plain; version=0.0.4");
    int first = nodes.leader();
    Await.until(() -> won(first) >= 1);
    assertThat(metrics(first).keySet())
        .contains("jvm_threads_live_threads", "jvm_gc_max_data_size_bytes")
        .contains("troupe_journal_syncs_total", "troupe_journal_queue_requests")
        .anyMatch(name -> name.startsWith("jvm_memory_used_bytes{"));

    Await.until(() -> won(0) >= 0 && won(1) >= 0 && won(2) >= 0);
    double[] counts = {won(0), won(1), won(2)};
    Instant asked = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    // Chosen after the counting, since a transfer to a node that has won meanwhile elects nobody.
    int second = (nodes.leader() + 1) % 3;
    double before = counts[second];
    succeeds("members", "transfer", "n" + (second + 1));
    Await.until(() -> won(second) > before);
    String role = "group=\"kv\",member=\"%s\",role=\"leader\"";
    Await.until(() -> ofLeader(leader -> metric(leader, "troupe_raft_role", role)) == 1);
    Await.until(() -> metric(second, "troupe_raft_role_changes_total", role) >= 1);
    Await.until(() -> leadsSince().filter(time -> !time.isBefore(asked)).isPresent());
  }

  /** A counter that appears with its first step hides it from whoever looks at the increase. */
  @Test
  @Order(1)
  void everyCounterIsThereFromTheStart() {
    for (RoleName role : RoleName.values()) {
      String labels =
          "group=\"kv\",member=\"%s\",role=\"" + role.name().toLowerCase(Locale.ROOT) + "\"";
      assertThat(metric(0, "troupe_raft_role_changes_total", labels)).as(labels).isNotNaN();
    }
    assertThat(won(0)).isNotNaN();
  }

  /** By the clock of this machine; none while nobody leads, or it is not known since when. */
  private static Optional<Instant> leadsSince() {
    try {
      JsonNode status = Json.MAPPER.readTree(troupe("status", "--json").out());
      for (JsonNode member : status.findValues("groups")) {
        JsonNode time = member.path(0).path("roleSince");
        if (member.path(0).path("role").asText().equals("leader") && time.isTextual()) {
          return Optional.of(Instant.parse(time.textValue()));
        }
      }
      return Optional.empty();
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }

  private static double ofLeader(IntToDoubleFunction number) {
    OptionalInt leader = nodes.anyLeader();
    return leader.isPresent() ? number.applyAsDouble(leader.getAsInt()) : Double.NaN;
  }

  private record Said(int status, String out, String err) {}

  private static Said troupe(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> line = new ArrayList<>(List.of(words));
    line.addAll(List.of("--data", folder.toString()));
    int status =
        MainInThisJvm.run(
            new PrintWriter(out, true), new PrintWriter(err, true), line.toArray(String[]::new));
    return new Said(status, out.toString(), err.toString());
  }

  private static Said succeeds(String... words) {
    Said said = troupe(words);
    assertThat(said.status()).as(said.err()).isZero();
    return said;
  }

  @Test
  @Order(1)
  void theManualListsEveryMeter() throws Exception {
    MetricsPage page = new MetricsPage();
    // Only a leader shows all meters, and only when its member answers in time.
    Await.until(
        () -> {
          nodes.anyLeader().ifPresent(leader -> page.add(scrape(nodes.places().get(leader))));
          return page.has("troupe_raft_follower_lag_entries");
        });
    page.add(certificateMeters());
    page.add(craqMeters());
    page.add(auroraAndVmMeters());
    page.add(txMeters());
    page.check();
  }

  private static String txMeters() {
    try (NodeMetrics metrics = new NodeMetrics()) {
      TxGauges.bind(metrics.registry(), () -> new HostedCoordinator.Backlog(List.of(), List.of()));
      return metrics.text(List.of(), Map.of());
    }
  }

  /** The nodes of this test lack this role. */
  private static String craqMeters() {
    try (NodeMetrics metrics = new NodeMetrics()) {
      CraqCounters none = new CraqCounters(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
      CraqMeters.bind(metrics.registry(), () -> none, () -> 0, () -> 0);
      return metrics.text(List.of(), Map.of());
    }
  }

  private static String auroraAndVmMeters() {
    var segment =
        new VolumeStatus.SegmentStatus(1, "n1", "", VolumeStatus.SegmentState.COMPLETE, 0, 0, 0);
    var replicas = List.of(new VolumeStatus.ReplicaStatus("n1", true, 0, 0, 0));
    var groups = List.of(new VolumeStatus.GroupStatus(0, List.of(segment)));
    var volume =
        new VolumeStatus(
            1,
            "n2",
            VolumeStatus.WriterState.OPEN,
            0,
            0,
            replicas,
            groups,
            List.of(),
            true,
            Optional.empty());
    var figures = new GuestStatus.Figures(0, 0, 0, 0, 0, 0, 0, 0);
    Optional<String> n1 = Optional.of("n1");
    var guest =
        new GuestStatus(
            GuestSpec.of("g", 0),
            "",
            GuestStatus.State.ALONE,
            1,
            n1,
            n1,
            "",
            List.of(),
            figures,
            0,
            0,
            Optional.empty(),
            false);
    try (NodeMetrics metrics = new NodeMetrics()) {
      VolumeCounters none = new VolumeCounters(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
      new AuroraMeters(
              metrics.registry(), () -> none, () -> new SqlCounters(0, 0, 0, 0), () -> 0, () -> 0)
          .show("n1", Optional.of(volume));
      new VmMeters(metrics.registry()).show(List.of(guest));
      return metrics.text(List.of(), Map.of());
    }
  }

  private String scrape(Place node) {
    try {
      return get(node, "/metrics").body();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** The nodes of this test have no TLS. */
  private static String certificateMeters() {
    try (NodeMetrics metrics = new NodeMetrics()) {
      CertificateWatchTest.watch("ec.pem", Instant.now()).bindTo(metrics.registry());
      return metrics.text(List.of(), Map.of());
    }
  }

  @Test
  @Order(2)
  void aNodeIsAddedMadeLeaderAndRemovedFromTheCommandLine() throws Exception {
    Unhurried.until(() -> troupe("members").out().matches("(?s).*n1 +voter.*n3 +voter.*"));
    Place n4 = nodes.join();
    Said added = succeeds("members", "add", n4.name(), "127.0.0.1:" + n4.cluster());
    assertThat(added.out()).containsPattern("n4 +voter").containsPattern("n1 +voter");

    succeeds("members", "transfer", n4.name());
    Pattern won = Pattern.compile("troupe_raft_elections_won_total\\{group=\"kv\".*} [1-9]");
    Await.until(() -> won.matcher(scrape(n4)).find());
    // A busy machine's node may not answer the first time.
    Unhurried.until(() -> troupe("status").status() == 0);

    Said refused = troupe("members", "transfer", "n9");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains("no such voter: n9");

    Said removed = succeeds("members", "remove", n4.name(), "--json");
    JsonNode left = Json.MAPPER.readTree(removed.out());
    assertThat(left.path("voters").fieldNames()).toIterable().containsExactly("n1", "n2", "n3");
    whoWasRemovedSaysSo(n4);
    nodes.stop(3);
    Unhurried.until(() -> troupe("members").status() == 0 && nodes.anyLeader().isPresent());
  }

  private void whoWasRemovedSaysSo(Place n4) throws Exception {
    Unhurried.until(() -> troupe("status").out().matches("(?s).*n4 +store +removed from .*"));
    assertThat(troupe("status").status()).isEqualTo(ExitCode.DEGRADED);
    HttpResponse<String> health = get(n4, "/health");
    assertThat(health.statusCode()).isEqualTo(503);
    assertThat(health.body()).startsWith("removed from the store's group");
    try (StoreClient client = new StoreClient(List.of(Endpoint.of(n4)), Optional.empty(), LIMIT)) {
      long asked = System.nanoTime();
      assertThatThrownBy(() -> client.read("GET", "key"))
          .isInstanceOf(CommandFailure.class)
          .hasMessageStartingWith("CLUSTERDOWN this node was removed");
      assertThat(Duration.ofNanos(System.nanoTime() - asked)).isLessThan(Duration.ofSeconds(30));
    }
  }

  @Test
  @Order(3)
  void membersAreNotChangedByAWebPage() throws Exception {
    assertThat(post("application/json", "Origin", "http://example.org")).isEqualTo(403);
    assertThat(post("text/plain", "X-Any", "x")).isEqualTo(415);
    assertThat(post("application/json", "X-Any", "x")).isEqualTo(400);
  }

  private int post(String type, String header, String value) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + nodes.places().get(0).http() + "/members");
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .timeout(LIMIT)
            .header("Content-Type", type)
            .header(header, value)
            .POST(HttpRequest.BodyPublishers.ofString("{\"change\": \"remove\"}"))
            .build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  @Test
  @Order(4)
  void theLagOfAFollowerIsSeenWhileItIsAway() throws Exception {
    int leader = nodes.leader();
    int away = (leader + 1) % 3;
    int stays = (leader + 2) % 3;
    nodes.stop(away);
    write(leader, 50);
    // Whoever leads: on a busy machine it may be another one by now.
    Unhurried.until(() -> ofLeader(now -> lag(now, away)) >= 50);
    Unhurried.until(() -> ofLeader(now -> lag(now, now == stays ? leader : stays)) == 0);
  }
}
