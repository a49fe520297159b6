package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.GfsMessage.NodeReachable;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/**
 * The master's table of chunkservers. Locations of chunks come from their reports, and are not
 * stored (§2.6.2).
 */
public final class Servers {

  /** Pages of the table that a tick searches for replicas of dropped chunkservers: some ms. */
  private static final int PURGED = 4_000;

  private static final String NO_SPACE = "no chunkserver has room for one more chunk";

  private final GfsSettings settings;
  private final long suspectNanos;
  private final long hintedNanos;
  private final TreeMap<String, Server> servers = new TreeMap<>();
  private final ReplicaTable table = new ReplicaTable();

  /** Chunks to look at before the sweeps come to them. */
  private final HandleSet changed = new HandleSet();

  public Servers(GfsSettings settings) {
    this.settings = settings;
    this.suspectNanos = settings.master().suspectAfter().toNanos();
    this.hintedNanos = settings.heartbeat().toNanos() * 3 / 2;
  }

  /** All that are registered, by name. */
  public Collection<Server> all() {
    return servers.values();
  }

  /** Null if there is none of this name. */
  public Server get(String node) {
    return servers.get(node);
  }

  /** Null unless it is registered in this very incarnation. */
  Server get(String node, long incarnation) {
    Server server = servers.get(node);
    return server == null || server.incarnation != incarnation ? null : server;
  }

  /** One that begins to register; null while the table has no number for it. */
  public Server create(Address address, long incarnation, String rack) {
    return table.hasNumberLeft() ? new Server(address, incarnation, rack, table) : null;
  }

  /** It has told of all its replicas, and takes the place of its former incarnation. */
  public void admit(Server server, long nanos) {
    server.registered = true;
    server.sinceNanos = nanos;
    server.heardNanos = nanos;
    Server former = servers.put(server.node(), server);
    if (former != null) {
      former.drop();
    }
  }

  /** The chunk's replicas, or what it needs, may have changed. */
  public void changed(long handle) {
    changed.add(handle);
  }

  void changed(HandleSet handles) {
    changed.addAll(handles);
  }

  /** Some of the chunks that have changed; the others stay for the next call. */
  public List<Long> takeChanged(int max) {
    table.purge(PURGED, changed::add);
    List<Long> some = new ArrayList<>();
    while (some.size() < max && !changed.isEmpty()) {
      long handle = changed.next();
      changed.remove(handle);
      some.add(handle);
    }
    return some;
  }

  /** Null if it has to register first. */
  public Server heard(Heartbeat beat, long nanos) {
    Server server = get(beat.server().node(), beat.incarnation());
    if (server != null) {
      server.heard(beat, nanos, changed::add);
    }
    return server;
  }

  public void heard(GfsMessage.ReplicaSpace space) {
    Server server = get(space.server(), space.incarnation());
    if (server != null) {
      server.heard(space);
    }
  }

  /** Why no new chunk can be placed, with the first limit of replicas that is reached. */
  public String whyNoSpace() {
    return all().stream()
        .filter(server -> !server.takesReplicas())
        .findFirst()
        .map(server -> NO_SPACE + ": " + server.whyNoReplicas())
        .orElse(NO_SPACE);
  }

  public void hint(NodeReachable hint) {
    Server server = servers.get(hint.node());
    if (server != null) {
      server.unreachable = !hint.reachable();
    }
  }

  /**
   * Whether it has missed heartbeats. One is enough where the cluster's failure detector agrees.
   */
  public boolean isSuspected(Server server, long nanos) {
    return nanos - server.heardNanos > (server.unreachable ? hintedNanos : suspectNanos);
  }

  /** Whether none of them is suspected. */
  boolean areHeard(List<Server> some, long nanos) {
    return some.stream().noneMatch(server -> isSuspected(server, nanos));
  }

  /** Whether the node's chunkserver is registered, and not suspected. */
  public boolean isHeard(String node, long nanos) {
    Server server = servers.get(node);
    return server != null && !isSuspected(server, nanos);
  }

  /** Forgets those that have been silent for too long; they register when they are back. */
  public List<Server> dropMissing(long nanos) {
    List<Server> dropped = new ArrayList<>();
    for (Iterator<Server> all = servers.values().iterator(); all.hasNext(); ) {
      Server server = all.next();
      if (nanos - server.heardNanos > settings.master().missingAfter().toNanos()) {
        dropped.add(server);
        all.remove();
        server.drop();
      }
    }
    return dropped;
  }

  /** Those with any replica of a chunk, a stale or damaged one too; by name. */
  List<Server> holders(long handle) {
    return table.holders(handle, 0);
  }

  /** The next handles of which there are replicas, in order. */
  List<Long> handlesAfter(long handle, int max) {
    return table.handlesAfter(handle, max);
  }

  /** Those with a replica that has every acknowledged byte, by name. */
  public List<Server> withGood(ChunkEntry chunk) {
    List<Server> good = table.holders(chunk.handle(), chunk.leastGood());
    good.removeIf(server -> server.isDamaged(chunk.handle()));
    return good;
  }

  /** Of a chunk that still grows the master knows only what it had at its last version. */
  static long length(ChunkEntry chunk, FileEntry file, List<Server> good) {
    long length = file.minLength(chunk.index());
    for (Server server : good) {
      length = Math.max(length, server.replica(chunk.handle()).length());
    }
    return length;
  }

  /** Those of them that are not suspected; all if there is no other. */
  public List<Server> readable(ChunkEntry chunk, long nanos) {
    List<Server> good = withGood(chunk);
    List<Server> heard = good.stream().filter(server -> !isSuspected(server, nanos)).toList();
    return heard.isEmpty() ? good : heard;
  }

  /**
   * Those that can still serve the good blocks of a lost chunk (§5.2). A torn replica does not know
   * where its records end, and no good one is left to tell.
   */
  public List<Server> salvageable(ChunkEntry chunk, FileKind kind) {
    return holders(chunk.handle()).stream()
        .filter(server -> server.hasDamaged(chunk))
        .filter(server -> kind == FileKind.PLAIN || !server.replica(chunk.handle()).torn())
        .toList();
  }
}
