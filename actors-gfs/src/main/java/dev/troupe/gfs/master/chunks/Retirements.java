package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.Retirement;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.ChunkHolders;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.OperatorMessage.AskRetirement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Takes the chunks from chunkservers that retire. {@link Copies} makes the replicas that the
 * staying ones lack. Then the chunk is handed over: it gets a version without the retiring server,
 * for which the others verify their checksums, and which ends its lease.
 *
 * <p>Why the server may leave when one pass has found it among the holders of no chunk: the holders
 * are in the operation log, so no report is needed for that; each acknowledged byte is on all of
 * them, see {@link NewVersion}; and {@link ChunkHolders#mayBeMember} keeps the server from becoming
 * one again.
 */
public final class Retirements {

  /** Chunks that are tried after a version has ended; a tick tries a part of a sweep. */
  private static final int TRIES = 64;

  /** Before a chunk that was not handed over is tried again. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** One chunkserver; its passes begin after its retirement has. */
  private static final class Retiring {
    final String node;
    final ChunkSweep sweep = new ChunkSweep();
    RetirementCount counting = new RetirementCount();

    /** Of the last whole pass; null before it. */
    RetirementCount counted;

    /** When a chunk was last handed over, or there was a known reason why none is. */
    long movedNanos;

    Retiring(String node, long nanos) {
      this.node = node;
      this.movedNanos = nanos;
    }

    boolean mayLeave() {
      return counted != null && counted.chunks == 0;
    }
  }

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Leases leases;
  private final Versions chunks;
  private final TreeMap<String, Retiring> retiring = new TreeMap<>();

  /** Chunks that have enough replicas on staying chunkservers, by handle. */
  private final HandleSet ready = new HandleSet();

  private final TreeMap<Long, Long> triedNanos = new TreeMap<>();
  private int parts;

  public Retirements(
      GfsSettings settings, Servers servers, Locations locations, Leases leases, Versions chunks) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.leases = leases;
    this.chunks = chunks;
  }

  /** What was counted holds no longer for a chunkserver that gets chunks again. */
  public void forgetEnded(Turn turn) {
    retiring.keySet().retainAll(turn.state().holders().retiring());
  }

  public GfsMessage.Answer answer(Turn turn, AskRetirement ask) {
    if (ask.node() == null || !turn.state().holders().isRetiring(ask.node())) {
      return new GfsMessage.Refused(ask.id(), Refusal.NOT_FOUND, "the retirement was ended");
    }
    if (!retiring.containsKey(ask.node())) {
      count(turn, ask.node());
    }
    return new OperatorMessage.Retiring(ask.id(), progress(turn, retiring.get(ask.node())));
  }

  /** Of all that retire, by name. */
  public List<Retirement> progress(Turn turn) {
    return retiring.values().stream().map(one -> progress(turn, one)).toList();
  }

  private Retirement progress(Turn turn, Retiring one) {
    RetirementCount count = one.counted;
    if (count == null) {
      return new Retirement(
          one.node, false, one.counting.chunks, one.counting.bytes, "", "the master still counts");
    }
    boolean down = !servers.isHeard(one.node, turn.nanos());
    return new Retirement(
        one.node,
        one.mayLeave(),
        count.chunks,
        count.bytes,
        one.mayLeave() ? "" : count.obstacle(one.node, down, stalled(turn, one)),
        count.remark(locations.hasJustBegun(turn) ? -1 : locations.countStaying(turn)));
  }

  /** Longer than a silent chunkserver is waited for, and than a copy of the largest chunk takes. */
  private Duration stalled(Turn turn, Retiring one) {
    Duration since = Duration.ofNanos(turn.nanos() - one.movedNanos);
    Duration timeout =
        settings
            .master()
            .missingAfter()
            .multipliedBy(3)
            .plusSeconds(GfsSettings.MOST_CHUNK / settings.master().copyBytesPerSecond());
    return since.compareTo(timeout) > 0 ? since : Duration.ZERO;
  }

  public void tick(Turn turn) {
    triedNanos.values().removeIf(tried -> turn.nanos() - tried > PAUSE.toNanos());
    List<String> nodes = new ArrayList<>(turn.state().holders().retiring());
    nodes.removeIf(node -> retiring.containsKey(node) && retiring.get(node).mayLeave());
    // The parts of a tick go round the chunkservers, however many retire.
    Set<String> through = new TreeSet<>();
    int held = 0;
    for (int i = 0; i < ChunkSweep.HURRIED && !nodes.isEmpty() && held < ChunkSweep.PART; i++) {
      String node = nodes.get(Math.floorMod(parts++, nodes.size()));
      if (!through.contains(node)) {
        held += count(turn, node);
        if (retiring.get(node).sweep.isAtEnd()) {
          through.add(node);
        }
      }
    }
    goOn(turn, ChunkSweep.PART);
  }

  /** Looks at the next part of the chunks, and returns how many of them the node holds. */
  private int count(Turn turn, String node) {
    Retiring one = retiring.computeIfAbsent(node, name -> new Retiring(name, turn.nanos()));
    int before = one.counting.chunks;
    for (ChunkEntry chunk : one.sweep.next(turn.state())) {
      check(turn, one, chunk);
    }
    int held = one.counting.chunks - before;
    if (one.sweep.isAtEnd()) {
      boolean fewer = one.counted == null || one.counting.chunks < one.counted.chunks;
      if (fewer || !one.counting.obstacle(node, false, Duration.ZERO).isEmpty()) {
        one.movedNanos = turn.nanos();
      }
      one.counted = one.counting;
      one.counting = new RetirementCount();
    }
    return held;
  }

  private void check(Turn turn, Retiring one, ChunkEntry chunk) {
    FileEntry file = turn.state().names().file(chunk.fileId());
    RetirementCount count = one.counting;
    if (file.isDeleted()) {
      return;
    }
    count.maxReplicas = Math.max(count.maxReplicas, file.replication());
    if (!turn.state().holders().mayHave(one.node, chunk)) {
      return;
    }
    boolean lost = locations.isLost(turn, chunk);
    if (lost && file.isPack() && file.isOpen()) {
      turn.record(new GfsEvent.PackClosed(file.id())); // Its writer must publish nothing more.
    }
    if (lost && file.isOutOfReach()) {
      return;
    }
    if (lost && file.isDraft()) {
      // Nobody could delete it, and its writer must not publish it.
      turn.record(new GfsEvent.DraftDropped(file.id()));
      return;
    }
    List<Server> good = servers.withGood(chunk);
    count.chunks++;
    count.bytes += Servers.length(chunk, file, good);
    if (lost) {
      count.lost++;
      count.lostFiles.add(file);
    } else if (good.stream().allMatch(server -> servers.isSuspected(server, turn.nanos()))) {
      count.unreachable++;
      count.unreachableFiles.add(file);
    } else if (!locations.mayHandOver(turn, chunk)) {
      SortedSet<String> away = locations.away(turn, chunk);
      count.awaited.addAll(away);
      count.awaitsReports |= away.isEmpty();
    } else if (!locations.areEnough(turn, chunk, locations.staying(turn, good))) {
      servers.changed(chunk.handle());
      lookForSpace(turn, count, file, good);
    } else {
      ready.add(chunk.handle());
    }
  }

  /** Notes why the chunk cannot be copied, if it cannot. */
  private void lookForSpace(Turn turn, RetirementCount count, FileEntry file, List<Server> good) {
    for (Server server : servers.all()) {
      if (server.spaceForChunks() >= file.chunkSize()
          && !good.contains(server)
          && !turn.state().holders().isRetiring(server.node())
          && !isAwaited(turn, server)) {
        return;
      }
    }
    List<Server> others = locations.staying(turn);
    others.removeAll(good);
    List<Server> awaited = others.stream().filter(one -> isAwaited(turn, one)).toList();
    if (!awaited.isEmpty()) {
      awaited.forEach(server -> count.awaited.add(server.node()));
    } else if (!others.isEmpty()) {
      count.withoutSpace++;
      others.forEach(server -> count.full.add(server.node()));
    } else if (locations.awaitsReports(turn)) {
      count.awaitsReports = true;
    } else {
      count.withoutServer++;
    }
  }

  /** Whether it is silent, stops, or has only just registered and may not have told its space. */
  private boolean isAwaited(Turn turn, Server server) {
    boolean isNew = turn.nanos() - server.sinceNanos < settings.master().suspectAfter().toNanos();
    return servers.isSuspected(server, turn.nanos())
        || server.draining
        || (isNew && server.freeBytes == 0);
  }

  /** Hands over more chunks, since a version has ended. */
  public void goOn(Turn turn) {
    goOn(turn, TRIES);
  }

  private void goOn(Turn turn, int tries) {
    for (int i = Math.min(tries, ready.size()); i > 0 && chunks.hasSpace(); i--) {
      long handle = ready.next();
      ChunkEntry chunk = turn.state().chunk(handle);
      if (chunk == null || !isReady(turn, chunk)) {
        ready.remove(handle);
      } else if (chunks.areFree(locations.staying(turn, servers.withGood(chunk)))) {
        FileEntry file = turn.state().names().file(chunk.fileId());
        ready.remove(handle);
        triedNanos.put(handle, turn.nanos());
        chunks.begin(turn, chunk, List.of(), leases.isInUse(chunk, file, turn.nanos()));
      }
    }
  }

  private boolean isReady(Turn turn, ChunkEntry chunk) {
    ChunkHolders holders = turn.state().holders();
    return chunks.moving(chunk.handle()) == null
        && !triedNanos.containsKey(chunk.handle())
        && holders.retiring().stream().anyMatch(node -> holders.mayHave(node, chunk))
        && locations.areEnough(turn, chunk, locations.staying(turn, servers.withGood(chunk)));
  }
}
