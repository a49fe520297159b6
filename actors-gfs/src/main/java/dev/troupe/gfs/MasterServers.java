package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsMessage.Register;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/** The chunkservers, and where chunks are: asked from them, never stored (§2.6.2). */
final class MasterServers {

  /** A registration of which parts are still to come. */
  private static final class Joining {
    final long life;
    final List<ReplicaReport> replicas = new ArrayList<>();
    int parts;

    Joining(long life) {
      this.life = life;
    }
  }

  private final GfsSettings settings;
  private final TreeMap<String, MasterServer> servers = new TreeMap<>();
  private final TreeMap<String, Joining> joining = new TreeMap<>();

  MasterServers(GfsSettings settings) {
    this.settings = settings;
  }

  /** All that are registered, by name. */
  Collection<MasterServer> all() {
    return servers.values();
  }

  /** Null if there is none of this name. */
  MasterServer get(String node) {
    return servers.get(node);
  }

  /** Null unless it is registered in this very life. */
  MasterServer get(String node, long life) {
    MasterServer server = servers.get(node);
    return server == null || server.life != life ? null : server;
  }

  /**
   * Takes one part of a registration. One that does not follow the part before is dropped: the
   * chunkserver begins again when it is not answered.
   *
   * @return the chunkserver, once it is registered; else null
   */
  MasterServer register(Register part, long nanos) {
    String node = part.server().node();
    Joining known = joining.get(node);
    if (part.part() == 0) {
      known = new Joining(part.life());
      joining.put(node, known);
    } else if (known == null || known.life != part.life() || known.parts != part.part()) {
      return null;
    }
    known.parts++;
    known.replicas.addAll(part.replicas());
    if (!part.last()) {
      return null;
    }
    joining.remove(node);
    // A registration may come again and late: it adds to what this life has told since.
    MasterServer server = get(node, part.life());
    if (server == null) {
      server = new MasterServer(part.server(), part.life(), part.rack(), nanos);
      servers.put(node, server);
    }
    known.replicas.forEach(server::keep);
    return server;
  }

  /** Null if it has to register first. */
  MasterServer heard(Heartbeat beat, long nanos) {
    MasterServer server = get(beat.server().node(), beat.life());
    if (server != null) {
      server.heard(beat, nanos);
    }
    return server;
  }

  void hint(NodeReachable hint) {
    MasterServer server = servers.get(hint.node());
    if (server != null) {
      server.unreachable = !hint.reachable();
    }
  }

  /**
   * Whether it has missed heartbeats. One is enough where the cluster's failure detector agrees.
   */
  boolean isSuspected(MasterServer server, long nanos) {
    Duration silence = Duration.ofNanos(nanos - server.heardNanos);
    Duration patience =
        server.unreachable
            ? settings.heartbeat().multipliedBy(3).dividedBy(2)
            : settings.master().suspectAfter();
    return silence.compareTo(patience) > 0;
  }

  /** Forgets those that have been silent for too long; they register when they are back. */
  List<MasterServer> dropMissing(long nanos) {
    List<MasterServer> dropped = new ArrayList<>();
    for (Iterator<MasterServer> all = servers.values().iterator(); all.hasNext(); ) {
      MasterServer server = all.next();
      if (nanos - server.heardNanos > settings.master().missingAfter().toNanos()) {
        dropped.add(server);
        all.remove();
      }
    }
    return dropped;
  }

  /** How many have any replica of a chunk, a stale or damaged one too. */
  int holders(long handle) {
    int holders = 0;
    for (MasterServer server : servers.values()) {
      if (server.replicas.containsKey(handle)) {
        holders++;
      }
    }
    return holders;
  }

  /** Those with a replica that has every acknowledged byte. */
  List<MasterServer> withGood(MasterChunk chunk) {
    List<MasterServer> good = new ArrayList<>();
    for (MasterServer server : servers.values()) {
      if (server.hasGood(chunk)) {
        good.add(server);
      }
    }
    return good;
  }

  /** Those of them that are not suspected; all if there is no other. */
  List<MasterServer> readable(MasterChunk chunk, long nanos) {
    List<MasterServer> good = withGood(chunk);
    List<MasterServer> heard = good.stream().filter(server -> !isSuspected(server, nanos)).toList();
    return heard.isEmpty() ? good : heard;
  }

  /**
   * Those that can still serve the good blocks of a lost chunk (§5.2). A torn replica does not know
   * where its records end, and no good one is left to tell.
   */
  List<MasterServer> salvageable(MasterChunk chunk, FileKind kind) {
    return servers.values().stream()
        .filter(server -> server.hasDamaged(chunk))
        .filter(server -> kind == FileKind.PLAIN || !server.replicas.get(chunk.handle()).torn())
        .toList();
  }
}
