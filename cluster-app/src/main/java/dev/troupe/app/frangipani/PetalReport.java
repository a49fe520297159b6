package dev.troupe.app.frangipani;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.ServiceStatus;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.frangipani.petal.Server;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a node's status says of Petal. A degraded disk is ready as long as all of it serves. */
final class PetalReport {
  /** Longer than the start of a cluster, when each server is without a map for a moment. */
  private static final Duration USUAL_WAIT = Duration.ofSeconds(15);

  private PetalReport() {}

  /**
   * @param inState how long the server has been in its state
   * @param manager the masters' node, if it is known and reachable
   */
  static ServiceStatus of(PetalStatus petal, Duration inState, Optional<String> manager) {
    PetalMap map = petal.map();
    ObjectNode details =
        Json.MAPPER
            .createObjectNode()
            .put("state", petal.state().name().toLowerCase(Locale.ROOT).replace('_', ' '))
            .put("manager", manager.orElse(null))
            .put("epoch", map.epoch())
            .put("usedBytes", petal.used())
            .put("freeBytes", petal.free())
            .put("partitions", map.partitions().size())
            .put("degradedPartitions", map.degraded());
    if (map.degraded() > 0) { // the table of `troupe status` shows texts alone
      details.put("degraded", map.degraded() + " of " + map.partitions().size() + " partitions");
    }
    details.set(
        "replicaSets",
        Json.MAPPER.valueToTree(
            map.partitions().stream()
                .map(partition -> names(map.up(partition.replicas()).stream()))
                .distinct()
                .toList()));
    ObjectNode byNode = details.putObject("partitionsByNode");
    map.servers().stream()
        .filter(Server::up)
        .forEach(server -> byNode.put(server.address().node(), map.partitionsOn(server::equals)));
    return new ServiceStatus(problem(petal, inState, manager), details);
  }

  private static Optional<String> problem(
      PetalStatus petal, Duration inState, Optional<String> manager) {
    PetalMap map = petal.map();
    if (!petal.failure().isEmpty()) {
      return Optional.of(
          (petal.state() == PetalStatus.State.OPENING
                  ? "Petal's store has failed: "
                  : "Petal's manager has stopped: ")
              + petal.failure());
    } else if (petal.state() == PetalStatus.State.OPENING) {
      return Optional.of("Petal opens its store");
    } else if (manager.isEmpty()) {
      return Optional.of("no reachable node has Petal's manager and the lock server");
    } else if (map.epoch() == 0) {
      return Optional.of(
          inState.compareTo(USUAL_WAIT) < 0
              ? "Petal waits for its map"
              : whyNoMap(petal, manager.get()));
    } else if (!map.servesAll()) {
      return Optional.of(
          "%s of Petal's %s partitions have too few live copies; servers down: %s"
              .formatted(
                  unavailable(map),
                  map.partitions().size(),
                  names(map.servers().stream().filter(server -> !server.up()))));
    }
    return Optional.empty();
  }

  private static String whyNoMap(PetalStatus petal, String manager) {
    return "Petal gets no map from "
        + manager
        + (petal.used() > 0
            ? ", though this server has blocks: if the masters' journal was lost, see \"Petal has no map\" in docs/operate/faults.md"
            : ": the first map needs this version on that node, troupe.frangipani.petal.least-copies live servers, and no server with blocks of a lost map");
  }

  static long unavailable(PetalMap map) {
    return map.partitions().stream().filter(partition -> !map.serves(partition)).count();
  }

  private static List<String> names(Stream<Server> servers) {
    return servers.map(server -> server.address().node()).sorted().toList();
  }
}
