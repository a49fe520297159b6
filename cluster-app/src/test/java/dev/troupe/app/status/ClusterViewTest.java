package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.json.Json;
import dev.troupe.app.local.StartLimit;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.place.Place;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ClusterViewTest {

  private static final Path DATA = Path.of("/data");

  /** What the first node tells, and the others do not. */
  private static final String SINCE =
      ", \"roleSince\": \"2026-01-02T03:04:05.678Z\", \"leaderSince\": \"2026-01-02T03:04:05.678Z\","
          + " \"membersSince\": null";

  private static NodeView node(int i, String role, int term, String leader, int commit, int applied)
      throws JsonProcessingException {
    String json =
        """
        {"name": "n%d", "pid": %d, "data": "/data/n%d", "ready": true,
         "cluster": {"self": "Up"}, "groups": [
          {"group": "kv", "member": "n%d", "role": "%s", "term": %d, "leader": %s,
           "commit": %d, "applied": %d, "lastIndex": 99, "snapshotIndex": 0%s}]}
        """
            .formatted(i, 100 + i, i, i, role, term, leader, commit, applied, i == 1 ? SINCE : "");
    return new NodeView(
        Place.of(DATA, 7400, i), Optional.of(100L + i), Optional.of(Json.MAPPER.readTree(json)));
  }

  private static NodeView silent(int i, Optional<Long> pid) {
    return new NodeView(Place.of(DATA, 7400, i), pid, Optional.empty());
  }

  private static NodeView knowing(int i, String version, String waitsFor) throws Exception {
    NodeView node = node(i, "follower", 3, "null", 17, 17);
    ((ObjectNode) node.status().orElseThrow())
        .putObject("clusterVersion")
        .put("version", version)
        .put("waitsFor", waitsFor);
    return node;
  }

  @Test
  void theVersionIsTheLatestThatANodeKnowsWithTheReasonOfAnUpgradedOne() throws Exception {
    NodeView old = knowing(1, "0.6", null);
    NodeView waiting = knowing(2, "0.6", "n1 runs an older Troupe");

    assertThat(new ClusterView(List.of(old, waiting)).json().get("clusterVersion"))
        .hasToString("{\"version\":\"0.6\",\"waitsFor\":\"n1 runs an older Troupe\"}");
    assertThat(
            new ClusterView(List.of(waiting, knowing(3, "0.7", null))).json().get("clusterVersion"))
        .hasToString("{\"version\":\"0.7\",\"waitsFor\":null}");
  }

  @Test
  void theJsonIsTheContract() throws Exception {
    ClusterView view =
        new ClusterView(
            List.of(
                node(1, "leader", 3, "\"n1\"", 17, 17),
                node(2, "follower", 3, "\"n1\"", 16, 12),
                silent(3, Optional.empty())));
    JsonNode expected =
        Json.MAPPER.readTree(
            """
            {"nodes": [
              {"name": "n1", "pid": 101, "data": "/data/n1",
               "ports": {"redis": 7410, "http": 7411, "cluster": 7412, "data": 7413, "sftp": 7414, "zookeeper": 7415, "slots": 7416, "webhdfs": 7418, "memcached": 7419, "sql": 17410, "hrana": 17411, "s3": 17413, "sentinel": 17414}, "reachable": true,
               "groups": [{"group": "kv", "member": "n1", "role": "leader", "term": 3,
                 "leader": "n1", "commit": 17, "applied": 17, "lag": 0,
                 "roleSince": "2026-01-02T03:04:05.678Z",
                 "leaderSince": "2026-01-02T03:04:05.678Z", "membersSince": null}], "services": {}, "disks": [],
               "build": {"version": null, "commit": null, "date": null, "format": null}},
              {"name": "n2", "pid": 102, "data": "/data/n2",
               "ports": {"redis": 7420, "http": 7421, "cluster": 7422, "data": 7423, "sftp": 7424, "zookeeper": 7425, "slots": 7426, "webhdfs": 7428, "memcached": 7429, "sql": 17420, "hrana": 17421, "s3": 17423, "sentinel": 17424}, "reachable": true,
               "groups": [{"group": "kv", "member": "n2", "role": "follower", "term": 3,
                 "leader": "n1", "commit": 16, "applied": 12, "lag": 5,
                 "roleSince": null, "leaderSince": null, "membersSince": null}], "services": {}, "disks": [],
               "build": {"version": null, "commit": null, "date": null, "format": null}},
              {"name": "n3", "pid": null, "data": "/data/n3",
               "ports": {"redis": 7430, "http": 7431, "cluster": 7432, "data": 7433, "sftp": 7434, "zookeeper": 7435, "slots": 7436, "webhdfs": 7438, "memcached": 7439, "sql": 17430, "hrana": 17431, "s3": 17433, "sentinel": 17434}, "reachable": false,
               "groups": [], "services": {}, "disks": [],
               "build": {"version": null, "commit": null, "date": null, "format": null}}]}
            """);
    assertThat(Json.MAPPER.readTree(view.json().toString())).isEqualTo(expected);
    assertThat(view.exitCode()).isEqualTo(ExitCode.DEGRADED);
    assertThat(view.leader("kv")).contains("n1");
  }

  /** What a node of this version adds: where it listens, and what it plays. */
  private static NodeView playing(NodeView node, String services) throws Exception {
    return with(
        node,
        "\"ready\"",
        "\"ports\": {\"data\": 9999}, \"services\": " + services + ", \"ready\"");
  }

  private static NodeView loading(int applied) throws Exception {
    String store = ServiceStatus.loading(applied + " of 9").json().toString();
    return playing(node(1, "leader", 3, "\"n1\"", 9, applied), "{\"store\": " + store + "}");
  }

  @Test
  void aNodeThatLoadsIsNotReadyAndIsAwaitedAsLongAsItGetsOn() throws Exception {
    ClusterView view = new ClusterView(List.of(loading(3)));
    assertThat(view.exitCode()).isEqualTo(ExitCode.DEGRADED);
    assertThat(StatusTable.of(view)).containsPattern("n1 +store +3 of 9\n");

    AtomicLong nanos = new AtomicLong();
    List<String> lines = new ArrayList<>();
    StartLimit limit = new StartLimit(Duration.ofSeconds(10), lines::add, nanos::get);
    List<Boolean> over = new ArrayList<>();
    for (int applied : List.of(3, 4, 5, 5, 5)) {
      nanos.addAndGet(Duration.ofSeconds(6).toNanos());
      limit.see(loading(applied));
      over.add(limit.isOver());
    }
    assertThat(over).containsExactly(false, false, false, false, true);
    assertThat(lines).containsExactly("n1: 3 of 9", "n1: 4 of 9", "n1: 5 of 9");
  }

  @Test
  void servicesStandBesideGroups() throws Exception {
    NodeView node = node(1, "leader", 3, "\"n1\"", 17, 17);
    String store = "\"store\": {\"ready\": true, \"problem\": null}";
    ClusterView well =
        new ClusterView(
            List.of(
                playing(
                    node,
                    "{"
                        + store
                        + ", \"gfs\": {\"ready\": true, \"problem\": null, \"chunks\": 5, \"master\": \"n1\"}}")));
    assertThat(well.exitCode()).isEqualTo(ExitCode.OK);
    assertThat(well.unready()).isEmpty();
    assertThat(well.json().at("/nodes/0/services/gfs/chunks").asInt()).isEqualTo(5);
    assertThat(well.json().at("/nodes/0/ports/data").asInt()).isEqualTo(9999);
    assertThat(StatusTable.of(well).lines())
        .anyMatch(line -> line.matches("n1 +store +ready"))
        .anyMatch(line -> line.matches("n1 +gfs +ready, master n1"));

    String ill = "\"gfs\": {\"ready\": false, \"problem\": \"no master\"}";
    ClusterView degraded = new ClusterView(List.of(playing(node, "{" + store + ", " + ill + "}")));
    assertThat(degraded.exitCode()).isEqualTo(ExitCode.DEGRADED);
    assertThat(degraded.unready())
        .containsExactly("n1 is not ready: gfs: no master (/data/n1/log/node.log)");
    assertThat(StatusTable.of(degraded)).containsPattern("n1 +gfs +no master\n");
  }

  @Test
  void allWellIsZero() throws Exception {
    ClusterView view =
        new ClusterView(
            List.of(
                node(1, "leader", 3, "\"n1\"", 17, 17), node(2, "follower", 3, "\"n1\"", 17, 17)));
    assertThat(view.exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void aLeaderOutsideTheFolderLeadsToo() throws Exception {
    ClusterView view =
        new ClusterView(
            List.of(
                node(1, "follower", 3, "\"n4\"", 17, 17),
                node(2, "follower", 3, "\"n4\"", 17, 17)));
    assertThat(view.exitCode()).isEqualTo(ExitCode.OK);
    ClusterView dead =
        new ClusterView(
            List.of(
                node(1, "follower", 3, "\"n2\"", 17, 17), node(2, "follower", 4, "null", 17, 17)));
    assertThat(dead.exitCode()).isEqualTo(ExitCode.DEGRADED);
  }

  @Test
  void aGroupWithoutLeaderIsDegradedAndHasNoLag() throws Exception {
    ClusterView view =
        new ClusterView(
            List.of(
                node(1, "candidate", 4, "null", 17, 17),
                node(2, "precandidate", 3, "null", 17, 15)));
    assertThat(view.exitCode()).isEqualTo(ExitCode.DEGRADED);
    assertThat(view.leader("kv")).isEmpty();
    JsonNode member = view.json().at("/nodes/1/groups/0");
    assertThat(member.get("lag").isNull()).isTrue();
    assertThat(member.get("leader").isNull()).isTrue();
  }

  @Test
  void ofTwoThatBelieveToLeadTheLaterTermDoes() throws Exception {
    ClusterView view =
        new ClusterView(
            List.of(
                node(1, "leader", 3, "\"n1\"", 10, 10),
                node(2, "leader", 4, "\"n2\"", 20, 20),
                node(3, "follower", 4, "\"n2\"", 20, 19)));
    assertThat(view.leader("kv")).contains("n2");
    assertThat(view.json().at("/nodes/2/groups/0/lag").asInt()).isEqualTo(1);
    assertThat(view.json().at("/nodes/0/groups/0/lag").asInt()).isEqualTo(10);
  }

  @Test
  void nobodyAnswersIsFour() {
    ClusterView view =
        new ClusterView(List.of(silent(1, Optional.of(7L)), silent(2, Optional.empty())));
    assertThat(view.exitCode()).isEqualTo(ExitCode.NOBODY);
    assertThat(view.json().at("/nodes/0/pid").asInt()).isEqualTo(7);
    assertThat(new ClusterView(List.of()).exitCode()).isEqualTo(ExitCode.NOBODY);
  }

  @Test
  void theTableHasARowForEachMember() throws Exception {
    String table =
        StatusTable.of(
            new ClusterView(
                List.of(
                    node(1, "leader", 3, "\"n1\"", 17, 17),
                    silent(2, Optional.of(5L)),
                    node(3, "follower", 3, "\"n1\"", 17, 16))));
    assertThat(table.lines().takeWhile(line -> !line.isEmpty()))
        .hasSize(4)
        .anyMatch(
            line ->
                line.matches(
                    "n1 +101 +7410 +7411 +kv +leader +3 +n1 +17 +17 +0 +2026-01-02T03:04:05Z"))
        .anyMatch(line -> line.matches("n3 +103 +7430 +7431 +kv +follower +3 +n1 +17 +16 +1 +-"))
        .anyMatch(line -> line.matches("n2 +5 +7420 +7421 +- +unreachable .*"));
  }

  @Test
  void eachNodeShowsItsOwnBuildAndAnOlderOneUnknown() throws Exception {
    String build =
        "{\"version\":\"0.7.1\",\"commit\":\"0123abcd\",\"date\":\"2026-03-04\",\"format\":7}";
    NodeView newer =
        with(
            node(1, "leader", 3, "\"n1\"", 17, 17),
            "\"ready\"",
            "\"build\":" + build + ",\"ready\"");
    ClusterView view = new ClusterView(List.of(newer, node(2, "follower", 3, "\"n1\"", 17, 17)));
    assertThat(view.json().at("/nodes/0/build")).hasToString(build);
    assertThat(StatusTable.of(view))
        .containsPattern("n1 +0123abcd +2026-03-04 +7 +0.7.1\n")
        .containsPattern("n2 +unknown +unknown +unknown +unknown\n");
  }

  private static NodeView with(NodeView node, String path, String value) throws Exception {
    String json = node.status().orElseThrow().toString().replace(path, value);
    return new NodeView(node.place(), node.pid(), Optional.of(Json.MAPPER.readTree(json)));
  }

  @Test
  void readyIsWhoIsUpAndKnowsALeaderThatSaysSo() throws Exception {
    NodeView leader = node(1, "leader", 3, "\"n1\"", 17, 17);
    NodeView follower = node(2, "follower", 3, "\"n1\"", 17, 12);
    assertThat(new ClusterView(List.of(leader, follower)).unready()).isEmpty();
    assertThat(
            new ClusterView(
                    List.of(
                        with(leader, "\"Up\"", "\"Joining\""),
                        follower,
                        silent(3, Optional.empty()),
                        with(node(4, "follower", 3, "\"n1\"", 17, 17), "\"Up\"", "\"Removed\"")))
                .unready())
        .containsExactly(
            "n1 is Joining in the cluster, not Up (/data/n1/log/node.log)",
            "n3 does not answer (/data/n3/log/node.log)",
            "n4 has not joined the cluster yet (/data/n4/log/node.log)");
    NodeView deposed = node(1, "follower", 4, "\"n2\"", 17, 17);
    assertThat(new ClusterView(List.of(deposed, follower)).unready())
        .containsExactly("nobody says that it leads the group kv");
  }
}
