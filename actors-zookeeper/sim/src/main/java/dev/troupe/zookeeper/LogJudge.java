package dev.troupe.zookeeper;

import dev.troupe.zookeeper.machine.Applied;
import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Origin;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the log as the first member applies it. The state machine says only which write it has
 * executed, and which session or znode it has ended; the model says whether it may, and what comes
 * of it. Each other member, and each later incarnation, must come to the same.
 *
 * <p>That shows writes to be linearizable without a search: each takes effect here, after it was
 * sent and before it is answered.
 */
final class LogJudge {
  private final ZooKeeperWorld world;
  private final Timeline timeline;
  private final SessionJudge sessions;

  private final Map<String, SimLink> byAddress = new HashMap<>();
  private final Map<Origin, SimLink> byOrigin = new HashMap<>();
  private final Map<ByteBuffer, Long> proposedAt = new HashMap<>();
  private final Map<String, List<String>> outcomes = new HashMap<>();
  private final Map<Map.Entry<Origin, Long>, List<byte[]>> pieces = new HashMap<>();
  private final Map<SimLink, Long> executed = new HashMap<>();

  LogJudge(ZooKeeperWorld world, Timeline timeline, SessionJudge sessions) {
    this.world = world;
    this.timeline = timeline;
    this.sessions = sessions;
  }

  void opened(SimLink link) {
    byAddress.put(link.address(), link);
  }

  void proposed(byte[] command) {
    proposedAt.putIfAbsent(ByteBuffer.wrap(command), world.now());
  }

  /** A member's log time has reached this millisecond. */
  void advanced(String member, long time, List<Applied> steps) {
    if (!isFirst(member, "log time " + time, steps)) {
      return;
    }
    sessions.advanceTo(time);
    for (Applied step : steps) {
      TreeModel next = timeline.newest().next(step.tree().zxid(), time);
      step.changes().stream()
          .filter(change -> change.type() == EventType.DELETED)
          .forEach(change -> reap(next, change.path(), time));
      timeline.add(next);
    }
    long due = timeline.newest().nextDue();
    world.require(
        due > time,
        "containers and TTL nodes go when they are due",
        () -> "one is there " + (time - due) + " ms after its time");
  }

  /** A member has applied a tick of this millisecond to the tree of this zxid. */
  void ticked(String member, long time, long zxid, List<Applied> steps) {
    if (!isFirst(member, "the tick " + time + " behind zxid " + zxid, steps)) {
      return;
    }
    sessions.ticked();
    for (Applied step : steps) {
      long session = ((Applied.Expired) step.cause()).session();
      TreeModel next = timeline.newest().next(step.tree().zxid(), time);
      sessions.expired(session);
      next.end(session);
      world.countIf(!next.events.isEmpty(), Reached.EPHEMERALS_ENDED);
      timeline.add(next);
    }
    sessions.requireNoneOverdue();
  }

  private void reap(TreeModel next, String path, long time) {
    ModelNode node = next.nodes.get(path);
    if (world.require(
        node != null && node.due() <= time,
        "containers and TTL nodes do not go before they are due",
        () -> path + " goes at zxid " + next.zxid)) {
      boolean container = node.made.mode() == Request.CreateMode.CONTAINER;
      world.count(container ? Reached.CONTAINERS_REMOVED : Reached.TTL_NODES_REMOVED);
      next.delete(path);
    }
  }

  /** A member has applied an entry. */
  void applied(String member, long index, long time, byte[] command, List<Applied> steps) {
    if (!isFirst(member, "entry " + index, steps)) {
      return;
    }
    long proposed = proposedAt.get(ByteBuffer.wrap(command));
    Object event = ZooKeeperKryo.CODEC.fromBytes(command);
    if (event instanceof ZooKeeperEvent.Piece piece) {
      Optional<Object> whole = joined(piece, steps);
      if (whole.isEmpty()) {
        return;
      }
      event = whole.get();
    }
    Applied step = steps.get(0);
    if (event instanceof ZooKeeperEvent.Touched touched) {
      for (long session : touched.sessions()) {
        sessions.renewed(session, proposed);
      }
    } else if (event instanceof ZooKeeperEvent.Connected connected) {
      SimLink link = byAddress.get(connected.client());
      byOrigin.put(connected.origin(), link);
      if (step.cause() instanceof Applied.Attached attached) {
        sessions.attached(link, attached.session().id(), proposed);
      }
    } else if (event instanceof ZooKeeperEvent.Written written) {
      SimLink link = byOrigin.get(written.origin());
      if (step.cause() instanceof Applied.Answered) {
        execute(link, written.write(), timeline.newest().next(step.tree().zxid(), time), proposed);
      } else {
        world.countIf(!sessions.isNewest(link), Reached.WRITES_OF_OLD_CONNECTIONS);
      }
    }
  }

  /** The write, if this piece ends one that the log has whole. No other piece may be answered. */
  private Optional<Object> joined(ZooKeeperEvent.Piece piece, List<Applied> steps) {
    List<byte[]> known =
        pieces.computeIfAbsent(Map.entry(piece.origin(), piece.sequence()), w -> new ArrayList<>());
    known.add(piece.bytes());
    boolean whole = piece.last() && known.size() == piece.number() + 1;
    boolean answered = steps.stream().anyMatch(step -> step.cause() instanceof Applied.Answered);
    world.require(
        whole || !answered,
        "a write in pieces is executed only when all are in the log",
        () -> "piece " + piece.number() + " of " + byOrigin.get(piece.origin()) + " is answered");
    if (!whole) {
      return Optional.empty();
    }
    SimLink link = byOrigin.get(piece.origin());
    boolean next = executed.getOrDefault(link, 0L) + 1 == piece.sequence();
    world.require(
        answered || !next || !sessions.isNewest(link),
        "a write whose pieces are all in the log is executed",
        () -> "write " + piece.sequence() + " of " + link + " is not");
    world.countIf(answered, Reached.WRITES_IN_PIECES);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    known.forEach(bytes::writeBytes);
    return Optional.of(ZooKeeperKryo.CODEC.fromBytes(bytes.toByteArray()));
  }

  private void execute(SimLink link, Request.Write write, TreeModel next, long proposed) {
    Asked asked = link.unexecuted.poll();
    if (!world.require(
        asked != null && TraceText.of(asked.request).equals(TraceText.of(write)),
        "the executed writes of a connection are a prefix of those sent",
        () -> link + " has executed " + TraceText.of(write) + " in the place of " + asked)) {
      return;
    }
    executed.merge(link, 1L, Long::sum);
    sessions.wrote(link, write, proposed);
    asked.outcome = next.write(link.session, (Request.Write) asked.request);
    asked.zxid = next.zxid;
    boolean refused = TreeModel.isRefusal(asked.outcome);
    if (!refused) {
      timeline.add(next);
    }
    world.sim.trace("EXECUTED " + link + " #" + asked.xid + " at zxid " + next.zxid);
    world.count(refused ? Reached.WRITES_REFUSED : Reached.WRITES_EXECUTED);
    if (write instanceof Request.Multi) {
      world.countIf(
          !next.events.isEmpty(), refused ? Reached.MULTIS_UNDONE : Reached.MULTIS_EXECUTED);
    } else if (write instanceof Request.Create create) {
      world.countIf(!refused && create.mode().isSequential(), Reached.SEQUENTIAL_CREATES);
    }
  }

  private boolean isFirst(String member, String place, List<Applied> steps) {
    List<String> outcome = steps.stream().map(LogJudge::inWords).toList();
    List<String> first = outcomes.putIfAbsent(place, outcome);
    world.require(
        first == null || first.equals(outcome),
        "all members make the same of the log",
        () -> member + " makes " + outcome + " of " + place + ", and another " + first);
    return first == null;
  }

  private static String inWords(Applied step) {
    Object cause = step.cause();
    if (cause instanceof Applied.Attached attached) {
      cause = "Attached[" + attached.session().id() + "]";
    }
    return cause + " at zxid " + step.tree().zxid();
  }
}
