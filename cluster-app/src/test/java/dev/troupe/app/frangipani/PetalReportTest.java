package dev.troupe.app.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.frangipani.petal.Partition;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.net.Address;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What operators hear of Petal, from {@code status} and from {@code members remove}. */
class PetalReportTest {
  /** Of one partition that belongs on n1 to n3, while n3 is down. */
  private static ServiceStatus withReplicas(Long... replicas) {
    List<Long> all = List.of(1L, 2L, 3L);
    List<Server> servers =
        all.stream()
            .map(
                disk -> new Server(disk, 0, new Address("n" + disk, "host", 1, "petal"), disk != 3))
            .toList();
    PetalMap map =
        new PetalMap(
            5,
            2,
            servers,
            List.of(new Partition(List.of(replicas), List.of(), all)),
            PetalMap.NONE.leases(),
            PetalMap.NONE.snapshots(),
            Optional.empty());
    return PetalReport.of(
        new PetalStatus(PetalStatus.State.SERVING, map, 9, 9, ""),
        Duration.ZERO,
        Optional.of("n1"));
  }

  @Test
  void aDegradedDiskIsReadyWhileAllOfItServes() {
    assertThat(withReplicas(1L, 2L).problem()).isEmpty();
    assertThat(withReplicas(1L, 2L).details().has("damage"))
        .as("fails status and health")
        .isFalse();
    assertThat(withReplicas(1L, 2L).details().path("degradedPartitions").asInt()).isOne();
    assertThat(withReplicas(1L, 3L).problem().orElseThrow())
        .contains("too few live copies", "[n3]");
  }

  @Test
  void blocksWithoutAMapAreNoAlarmAtAnOrdinaryStart() {
    PetalStatus petal = new PetalStatus(PetalStatus.State.REGISTERING, PetalMap.NONE, 9, 9, "");
    assertThat(PetalReport.of(petal, Duration.ZERO, Optional.of("n1")).problem())
        .contains("Petal waits for its map");
    assertThat(
            PetalReport.of(petal, Duration.ofMinutes(1), Optional.of("n1")).problem().orElseThrow())
        .contains("journal was lost");
  }

  @Test
  void aCopyOnANodeThatWasRemovedEarlierDoesNotCount() {
    ObjectNode status = Json.MAPPER.createObjectNode();
    status.putObject("services").put("store", "").set("frangipani", withReplicas(1L, 2L).details());
    List<NodeView> nodes =
        Stream.of(1, 2, 4)
            .map(
                i ->
                    new NodeView(
                        Place.of(Path.of(""), 7400, i), Optional.empty(), Optional.of(status)))
            .toList();
    ObjectNode voters = Json.MAPPER.createObjectNode().put("n1", "").put("n4", "");
    assertThat(PetalRemoval.of("n1", voters, nodes))
        .matches(it -> it.hasLastCopies() && it.hasHeir());
    assertThat(PetalRemoval.of("n1", voters.put("n2", ""), nodes).hasLastCopies()).isFalse();
  }

  /** n1 and n2 vote, and the given ones answer with this report. */
  private static ClusterView cluster(ServiceStatus petal, int... answering) {
    ObjectNode status = Json.MAPPER.createObjectNode();
    status.putObject("services").put("store", "").set("frangipani", petal.details());
    ObjectNode group = status.putArray("groups").addObject().put("group", "kv");
    group.put("role", "leader").putObject("voters").put("n1", "").put("n2", "");
    return new ClusterView(
        IntStream.rangeClosed(1, 2)
            .mapToObj(
                i ->
                    new NodeView(
                        Place.of(Path.of(""), 7400, i),
                        Optional.empty(),
                        Optional.<JsonNode>of(status)
                            .filter(it -> IntStream.of(answering).anyMatch(one -> one == i))))
            .toList());
  }

  @Test
  void aNodeMayLeaveOnlyWhenItHasNoPartitionAndEachHasALiveCopy() {
    assertThat(PetalHandover.of("n1", cluster(withReplicas(1L, 2L), 1, 2)).state())
        .isEqualTo(Handover.State.MOVING);
    assertThat(PetalHandover.of("n1", cluster(withReplicas(1L), 1)))
        .isEqualTo(
            Handover.waiting("no other Petal server answers; nodes that do not answer: [n2]"));
    assertThat(PetalHandover.of("n1", cluster(withReplicas(), 2)).words())
        .contains("no live copy", "[n1]");
    assertThat(PetalHandover.of("n3", cluster(withReplicas(1L, 2L), 1, 2)))
        .isEqualTo(Handover.DONE);
  }

  @Test
  void theOnlyServerWithBlocksMayNotLeave() {
    ClusterView alone = new ClusterView(cluster(withReplicas(1L), 1).nodes().subList(0, 1));
    assertThat(PetalHandover.of("n1", alone))
        .isEqualTo(Handover.refused("n1 has the only Petal server"));
  }
}
