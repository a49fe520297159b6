package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.AskUsage;
import dev.troupe.gfs.GfsMessage.Balance;
import dev.troupe.gfs.GfsMessage.Check;
import dev.troupe.gfs.GfsMessage.OperatorRequest;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.Usage;
import java.util.List;

/** What operators are told of chunks and chunkservers. Nothing of it is in the operation log. */
final class MasterOperators {

  /** Chunkservers in one answer. */
  private static final int PAGE = 500;

  private final MasterServers servers;
  private final MasterLocations locations;
  private final MasterBalance balance;

  MasterOperators(MasterServers servers, MasterLocations locations, MasterBalance balance) {
    this.servers = servers;
    this.locations = locations;
    this.balance = balance;
  }

  GfsMessage.Answer answer(MasterTurn turn, OperatorRequest request) {
    if (request instanceof Check ask) {
      return new MasterCheck(turn, servers, locations).answer(ask);
    } else if (request instanceof Balance ask) {
      return balance.answer(turn, ask);
    }
    return usage(turn, (AskUsage) request);
  }

  private GfsMessage.Answer usage(MasterTurn turn, AskUsage ask) {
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

  private ChunkServerUsage usage(MasterTurn turn, MasterServer server) {
    return new ChunkServerUsage(
        server.node(),
        server.rack,
        state(turn, server),
        server.replicas(),
        server.usedBytes,
        server.roomForChunks());
  }

  private String state(MasterTurn turn, MasterServer server) {
    if (servers.isSuspected(server, turn.nanos())) {
      return "silent";
    } else if (turn.state().holders().isRetiring(server.node())) {
      return "retiring";
    }
    return server.draining ? "draining" : "serving";
  }
}
