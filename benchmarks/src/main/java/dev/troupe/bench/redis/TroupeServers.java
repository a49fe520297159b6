package dev.troupe.bench.redis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.bench.launch.TroupeNodes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Our three nodes, as a store. */
record TroupeServers(TroupeNodes nodes) implements StoreServers {

  @Override
  public void start() throws IOException, InterruptedException {
    nodes.start();
  }

  @Override
  public int port() throws IOException, InterruptedException {
    return leaderPort(nodes.status())
        .orElseThrow(() -> new IOException("nobody leads; logs are in " + nodes.folder()));
  }

  /** The Redis port of the node whose member leads the store. */
  static Optional<Integer> leaderPort(JsonNode status) {
    for (JsonNode node : status.path("nodes")) {
      if (TroupeNodes.leadsStore(node)) {
        return Optional.of(node.path("ports").path("redis").asInt());
      }
    }
    return Optional.empty();
  }

  @Override
  public List<ProcessHandle> processes() {
    return nodes.processes();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
