package dev.troupe.gfs.master;

import dev.troupe.gfs.ChunkServerUsage;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.master.chunks.Balancer;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.OperatorMessage.AskUsage;
import dev.troupe.gfs.protocol.OperatorMessage.Balance;
import dev.troupe.gfs.protocol.OperatorMessage.Check;
import dev.troupe.gfs.protocol.OperatorMessage.OperatorRequest;
import dev.troupe.gfs.protocol.OperatorMessage.Usage;
import java.util.List;

/**
 * Answers operators' questions about chunks and chunkservers. Nothing of it is in the operation
 * log.
 */
record OperatorRequests(Servers servers, Locations locations, Balancer balance) {

  /** Chunkservers in one answer. */
  private static final int PAGE = 500;

  GfsMessage.Answer answer(Turn turn, OperatorRequest request) {
    if (request instanceof Check ask) {
      return new FileCheck(turn, servers, locations).answer(ask);
    } else if (request instanceof Balance ask) {
      return balance.answer(turn, ask);
    }
    return usage(turn, (AskUsage) request);
  }

  private GfsMessage.Answer usage(Turn turn, AskUsage ask) {
    if (locations.hasJustBegun(turn)) {
      return new Refused(ask.id(), Refusal.NOT_YET, "not all chunkservers have registered yet");
    }
    List<ChunkServerUsage> page =
        servers.all().stream()
            .filter(server -> server.node().compareTo(ask.after()) > 0)
            .limit(PAGE)
            .map(server -> usage(turn, server))
            .toList();
    return new Usage(ask.id(), page, page.size() == PAGE);
  }

  private ChunkServerUsage usage(Turn turn, Server server) {
    return new ChunkServerUsage(
        server.node(),
        server.rack,
        state(turn, server),
        server.replicas(),
        server.usedBytes,
        server.spaceForChunks());
  }

  private String state(Turn turn, Server server) {
    if (servers.isSuspected(server, turn.nanos())) {
      return "silent";
    } else if (turn.state().holders().isRetiring(server.node())) {
      return "retiring";
    }
    return server.draining ? "draining" : "serving";
  }
}
