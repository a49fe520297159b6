package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.master.chunks.BalancePlan.Share;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Moves replicas by one {@link BalancePlan}. A move is a copy, after which {@link Copies} finds one
 * replica too many and lets it go. So a chunk never has fewer replicas for it, and a master that
 * dies in between leaves nothing but a surplus.
 */
final class BalanceRound {

  /** What outlives a round: where the search goes on, and what was moved. */
  static final class Progress {
    private final ChunkSweep sweep = new ChunkSweep();
    private final ArrayDeque<Long> next = new ArrayDeque<>();

    /** Chunks that were looked at since the last one that could move. */
    long inVain;

    long chunks;
    long bytes;
  }

  private record Move(Share from, Share to, long bytes) {}

  final BalancePlan plan;
  private final Servers servers;
  private final Versions chunks;
  private final Copies copies;
  private final Progress progress;
  private final int atOnce;
  private final TreeMap<Long, Move> moves = new TreeMap<>();
  private int moved;
  private int failed;
  private int left;

  /**
   * @param atOnce moves that a chunkserver takes part in
   */
  BalanceRound(
      BalancePlan plan,
      int atOnce,
      Progress progress,
      Servers servers,
      Versions chunks,
      Copies copies) {
    this.plan = plan;
    this.atOnce = atOnce;
    this.progress = progress;
    this.servers = servers;
    this.chunks = chunks;
    this.copies = copies;
  }

  int moved() {
    return moved;
  }

  int failed() {
    return failed;
  }

  boolean isIdle() {
    return moves.isEmpty();
  }

  /** Whether no chunk is left whose move would help. */
  boolean isExhausted(Turn turn) {
    return progress.inVain >= turn.state().chunks().size();
  }

  /** Looks at some chunks, and begins their moves. */
  void goOn(Turn turn, int tries) {
    List<Share> targets = plan.targets();
    left = tries;
    for (int i = turn.state().chunks().size() + 1; i > 0 && left > 0; i--) {
      if (!chunks.hasSpace() || isExhausted(turn)) {
        return;
      }
      if (progress.next.isEmpty()) {
        progress.sweep.next(turn.state()).forEach(chunk -> progress.next.add(chunk.handle()));
      } else {
        ChunkEntry chunk = turn.state().chunk(progress.next.remove());
        left -= chunk == null ? 0 : turn.state().references(chunk.handle()) - 1;
        boolean helps = chunk != null && check(turn, chunk, targets);
        progress.inVain = helps ? 0 : progress.inVain + 1;
        if (helps && targets.stream().noneMatch(this::isFree)) {
          return;
        }
      }
      left--;
    }
  }

  private boolean isFree(Share share) {
    return share.moves < atOnce && chunks.freeCopies(share.server) > 0;
  }

  /** Returns whether the chunk moves, or might if its chunkservers were not busy. */
  private boolean check(Turn turn, ChunkEntry chunk, List<Share> targets) {
    List<Server> good = servers.withGood(chunk);
    List<Share> sources = new ArrayList<>();
    good.stream().map(plan::of).filter(plan::mayGive).forEach(sources::add);
    if (sources.isEmpty() || moves.containsKey(chunk.handle())) {
      return false;
    }
    FileEntry file = turn.state().names().file(chunk.fileId());
    if (file.isDraft()
        || file.isDeleted()
        || good.size() != file.replication()
        || !copies.mayMove(turn, chunk, good)) {
      return false;
    }
    boolean readable = good.stream().anyMatch(server -> chunks.freeCopies(server) > 0);
    if (!moves.isEmpty() && (!readable || sources.stream().noneMatch(this::isFree))) {
      return true;
    }
    left -= targets.size() / 4;
    sources.sort(Comparator.comparingDouble(Share::fullness).reversed());
    boolean might = false;
    long bytes = Servers.length(chunk, file, good);
    for (Share from : sources) {
      Share to = target(turn, chunk, file, good, new Move(from, null, bytes), targets);
      if (to != null && readable && isFree(from) && isFree(to)) {
        begin(turn, chunk, new Move(from, to, bytes));
        return true;
      }
      might |= to != null;
    }
    return might;
  }

  /** The emptiest that is free, else one that is busy; null if the move helps none. */
  private Share target(
      Turn turn,
      ChunkEntry chunk,
      FileEntry file,
      List<Server> good,
      Move wanted,
      List<Share> targets) {
    List<Server> holders = servers.holders(chunk.handle());
    Comparator<Share> order =
        Comparator.comparing((Share share) -> !isFree(share)).thenComparingDouble(Share::fullness);
    Share best = null;
    for (Share to : targets) {
      if ((best == null || order.compare(to, best) < 0)
          && wanted.bytes > 0
          && to.server.freeBytes >= file.chunkSize()
          && to.server.takesReplicas()
          && !to.server.isShortOfReplicas()
          && !holders.contains(to.server)
          && BalancePlan.helps(wanted.from, to, wanted.bytes, good)
          && takesChunks(turn, to.server)) {
        best = to;
      }
    }
    return best;
  }

  private boolean takesChunks(Turn turn, Server server) {
    return server.registered
        && !server.draining
        && !servers.isSuspected(server, turn.nanos())
        && !turn.state().holders().isRetiring(server.node());
  }

  private void begin(Turn turn, ChunkEntry chunk, Move move) {
    moves.put(chunk.handle(), move);
    move.from.moves++;
    move.to.moves++;
    BalancePlan.move(move.from, move.to, move.bytes);
    copies.move(turn, chunk, move.from.server, move.to.server);
  }

  /** Ends the moves that are over; some end without an answer. */
  void tick(Turn turn) {
    List.copyOf(moves.keySet()).forEach(handle -> ended(turn, handle));
  }

  /** A version of this chunk may have ended, and its move with it. */
  void ended(Turn turn, long handle) {
    Move move = moves.get(handle);
    if (move == null || chunks.moving(handle) != null || copies.isTidying(handle)) {
      return;
    }
    moves.remove(handle);
    copies.moveEnded(handle);
    move.from.moves--;
    move.to.moves--;
    ChunkEntry chunk = turn.state().chunk(handle);
    if (chunk != null && move.to.server.hasGood(chunk) && !move.from.server.hasGood(chunk)) {
      moved++;
      progress.chunks++;
      progress.bytes += move.bytes;
    } else if (chunk != null) {
      failed++;
      progress.inVain = 0;
      move.to.failed = true;
      BalancePlan.move(move.from, move.to, -move.bytes);
    }
  }
}
