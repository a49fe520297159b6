package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.Balancing;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.NamespaceRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.OperatorMessage;
import dev.troupe.gfs.protocol.OperatorMessage.Balance;
import java.time.Duration;
import java.util.List;

/**
 * Rebalancing (§4.3), in rounds: the master measures how full the chunkservers are, moves replicas
 * in a {@link BalanceRound}, and rests until the heartbeats show the result.
 *
 * <p>By itself it makes one move at a time for each chunkserver, and leaves differences of less
 * than a chunk's size alone. While an operator asks, it moves as fast as it repairs.
 */
public final class Balancer {

  /** For how long a request holds; a command that is stopped asks no more. */
  private static final Duration ASKED = Duration.ofSeconds(5);

  /** Chunks that are tried after a version has ended; a tick tries a part of a sweep. */
  private static final int TRIES = 64;

  /** Heartbeats until a chunkserver has deleted what was moved away, and has told so. */
  private static final int REST = 3;

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Versions chunks;
  private final Copies copies;
  private final BalanceRound.Progress progress = new BalanceRound.Progress();

  /** Null while it rests. */
  private BalanceRound round;

  /** Whether the round only waits for its last moves. */
  private boolean ending;

  /** The round's beginning, or that of the rest. */
  private long sinceNanos;

  private long restNanos;
  private boolean hasMoved;

  /** The operator's threshold; 0 while nobody asks. */
  private int askedPercent;

  private long askedNanos;
  private long bytesToMove;
  private String remark = "";

  /** Whether a measurement since the operator's first request has left nothing to do. */
  private boolean done;

  public Balancer(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Versions chunks,
      Copies copies,
      long sinceNanos) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.chunks = chunks;
    this.copies = copies;
    this.sinceNanos = sinceNanos;
  }

  public GfsMessage.Answer answer(Turn turn, Balance ask) {
    if (ask.percent() < 1 || ask.percent() > 100) {
      return NamespaceRules.bad(ask.id(), "the threshold is 1 to 100 percent").answer();
    }
    if (askedPercent == 0 || ask.percent() < askedPercent) {
      askedPercent = ask.percent();
      progress.chunks = 0;
      progress.bytes = 0;
      progress.inVain = 0;
      done = false;
      remark = "";
      ending = true;
      // What was written just now is in the next heartbeats.
      rest(turn, settings.heartbeat().multipliedBy(hasMoved ? REST : 2));
    }
    askedNanos = turn.nanos();
    Balancing now = new Balancing(done, bytesToMove, progress.chunks, progress.bytes, remark);
    if (done) {
      askedPercent = 0;
    }
    return new OperatorMessage.Balanced(ask.id(), now);
  }

  public void tick(Turn turn) {
    if (turn.nanos() - askedNanos > ASKED.toNanos() && askedPercent > 0) {
      askedPercent = 0;
      ending = true;
    }
    if (round == null && hasRested(turn)) {
      measure(turn);
    }
    if (round == null) {
      return;
    }
    round.tick(turn);
    bytesToMove = round.plan.bytesToMove();
    // Writers make the plan old.
    ending |= isOlder(turn, missingAfter());
    goOn(turn, ChunkSweep.PART * (askedPercent > 0 ? ChunkSweep.HURRIED : 1));
    if (round.isIdle() && (ending || bytesToMove == 0 || round.isExhausted(turn))) {
      end(turn);
    }
  }

  /** A version of this chunk has ended. */
  public void goOn(Turn turn, long handle) {
    if (round != null) {
      round.ended(turn, handle);
      goOn(turn, TRIES);
    }
  }

  private void goOn(Turn turn, int tries) {
    if (!ending && !copies.repairs() && round.plan.bytesToMove() > 0) {
      round.goOn(turn, tries);
    }
  }

  private Duration missingAfter() {
    return settings.master().missingAfter();
  }

  private boolean isOlder(Turn turn, Duration age) {
    return turn.nanos() - sinceNanos > age.toNanos();
  }

  private void rest(Turn turn, Duration time) {
    sinceNanos = turn.nanos();
    restNanos = time.toNanos();
  }

  private boolean hasRested(Turn turn) {
    if (hasMoved
        && !isOlder(turn, missingAfter())
        && servers.all().stream().anyMatch(Server::hasGarbage)) {
      return false;
    }
    return turn.nanos() - sinceNanos >= restNanos;
  }

  private void measure(Turn turn) {
    hasMoved = false;
    rest(turn, settings.heartbeat());
    int percent = askedPercent > 0 ? askedPercent : settings.balanceThreshold();
    remark = obstacle(turn);
    if (percent == 0 || !remark.isEmpty()) {
      return;
    }
    List<Server> all = locations.staying(turn);
    all.removeIf(one -> !one.hasReported || one.draining || servers.isSuspected(one, turn.nanos()));
    BalancePlan plan = new BalancePlan(all, percent, askedPercent > 0 ? 0 : settings.chunkSize());
    bytesToMove = plan.bytesToMove();
    done = bytesToMove == 0;
    if (!done) {
      int atOnce = askedPercent > 0 ? settings.master().copiesAtOnce() : 1;
      round = new BalanceRound(plan, atOnce, progress, servers, chunks, copies);
      ending = false;
    }
  }

  private String obstacle(Turn turn) {
    if (locations.awaitsReports(turn)) {
      return "the master has just begun, and waits for the chunkservers' reports";
    }
    return copies.repairs() ? "chunks with too few replicas are copied first" : "";
  }

  private void end(Turn turn) {
    hasMoved = round.moved() > 0;
    boolean exhausted = round.isExhausted(turn) && bytesToMove > 0;
    if (round.isExhausted(turn) || hasMoved) {
      progress.inVain = 0;
    }
    if (hasMoved || !exhausted) {
      rest(turn, settings.heartbeat().multipliedBy(REST));
    } else {
      done = true;
      remark =
          round.failed() > 0
              ? "the copies fail: see the chunkservers' logs"
              : "the other chunks are too large, are being written, or would lose a rack";
      rest(turn, missingAfter());
    }
    round = null;
  }
}
