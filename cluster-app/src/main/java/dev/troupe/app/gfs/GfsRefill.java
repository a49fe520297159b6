package dev.troupe.app.gfs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.status.ClusterView;
import dev.troupe.cluster.voters.Handover;
import java.util.Optional;

/** Tells from the nodes' statuses whether a new chunkserver has its replicas. */
final class GfsRefill {
  private GfsRefill() {}

  static Handover of(String node, ClusterView cluster) {
    Optional<JsonNode> master =
        cluster.nodes().stream()
            .map(it -> it.services().at("/gfs/files"))
            .filter(it -> it.path("active").asBoolean() && !it.path("awaitsReports").asBoolean())
            .findFirst();
    Optional<JsonNode> server =
        master.stream()
            .flatMap(it -> it.path("chunkServers").valueStream())
            .filter(it -> it.path("node").asText().equals(node) && it.path("alive").asBoolean())
            .findFirst();
    if (server.isEmpty()) {
      return Handover.waiting("the master has not counted the replicas of " + node);
    }
    int lacking = master.get().path("chunksUnderReplicated").asInt();
    // A file may want more replicas than there are chunkservers. Each of them then has its chunks.
    boolean hasAll =
        master.get().path("copies").asInt() == 0
            && server.get().path("replicas").asInt() >= lacking;
    return lacking == 0 || hasAll
        ? Handover.DONE
        : Handover.moving(lacking + " chunks lack a replica");
  }
}
