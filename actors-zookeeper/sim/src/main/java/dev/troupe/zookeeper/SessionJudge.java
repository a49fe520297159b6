package dev.troupe.zookeeper;

import static dev.troupe.zookeeper.ZooKeeperWorld.MILLI;

import dev.troupe.zookeeper.protocol.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Judges when sessions end, and which connection may write for them. Times are nanoseconds: true
 * ones, or log time where the name says so.
 */
final class SessionJudge {
  /** A longer gap between two ticks gives each session its whole timeout anew. */
  private static final long TICK_GAP = 2_000 * MILLI;

  /** A tick is late after so long, and a session may then end later by the whole gap. */
  private static final long LATE_TICK = 550 * MILLI;

  /** What passes beyond this without a commit is an outage, and counts against no session. */
  private static final long PATIENCE = 1_500 * MILLI;

  /** How late an end may be, besides an eighth of the timeout. */
  private static final long LATENESS = 1_500 * MILLI;

  /** What a member of a calm run may take to pass on that it has heard a client. */
  private static final long PASSING_ON = 300 * MILLI;

  private static final class Life {
    final long id;
    final long timeout;
    final NavigableSet<Long> heard = new TreeSet<>();
    SimLink link;
    int lastWriter;

    /** When a member last proposed an entry that names the session, and that entry's stamp. */
    long renewed;

    long renewedInLog;

    /** The log time since then that has passed before late ticks. */
    long excused;

    long believedUntil;
    long expired = Long.MAX_VALUE;

    Life(long id, long timeout) {
      this.id = id;
      this.timeout = timeout;
    }

    void renewInLog(long logTime) {
      renewedInLog = logTime;
      excused = 0;
    }

    @Override
    public String toString() {
      return "the session of " + link + ", with a timeout of " + timeout / MILLI + " ms,";
    }
  }

  private record Outage(long from, long to) {}

  private final ZooKeeperWorld world;
  private final Map<Long, Life> all = new HashMap<>();
  private final Map<Long, Life> living = new LinkedHashMap<>();
  private final List<Outage> outages = new ArrayList<>();
  private long logTime;
  private long lastTick;
  private long lastCommit;

  SessionJudge(ZooKeeperWorld world) {
    this.world = world;
  }

  boolean lives(long session) {
    return living.containsKey(session);
  }

  boolean noneLives() {
    return living.isEmpty();
  }

  /** Whether the session lives, and the log has given it to no other connection since. */
  boolean isNewest(SimLink link) {
    return lives(link.session) && living.get(link.session).link == link;
  }

  /**
   * How much too early a session may end. Where clocks drift by 10 %, a fast leader takes 4.4 % off
   * the timeout, and a slow member's lease lasts 3.7 % of it longer.
   */
  long allowanceForDrift(long timeout) {
    return world.faultMix == ZooKeeperWorld.FaultMix.STORM ? timeout / 12 : 0;
  }

  /** Each member says so, and each of its lives. */
  void newLeader(long millis) {
    if (millis * MILLI >= logTime) {
      renewAll(millis);
    }
  }

  private void renewAll(long millis) {
    living.values().forEach(life -> life.renewInLog(millis * MILLI));
  }

  void ticked() {
    long gap = logTime - lastTick;
    lastTick = logTime;
    if (gap > TICK_GAP) {
      renewAll(logTime / MILLI);
    } else if (gap > LATE_TICK) {
      living.values().forEach(life -> life.excused += gap);
    }
  }

  void advanceTo(long millis) {
    logTime = millis * MILLI;
    if (world.now() - lastCommit > PATIENCE) {
      outages.add(new Outage(lastCommit + PATIENCE, world.now()));
    }
    lastCommit = world.now();
  }

  void attached(SimLink link, long session, long proposed) {
    long wanted = link.handshake.session();
    if (wanted == 0) {
      world.require(!all.containsKey(session), "a session's number is new", link::toString);
      lastTick = noneLives() ? logTime : lastTick; // none was due
      all.put(session, new Life(session, link.handshake.timeoutMillis() * MILLI));
      living.put(session, all.get(session));
    } else if (world.require(
        wanted == session && lives(session), "an ended session stays so", link::toString)) {
      Life life = living.get(session);
      world.count(Reached.SESSIONS_MOVED);
      world.countIf(
          outagesSince(life.renewed) > 0 && world.now() - life.renewed > life.timeout,
          Reached.SESSIONS_THAT_OUTLIVED_AN_OUTAGE);
    } else {
      return;
    }
    link.session = session;
    living.get(session).link = link;
    living.get(session).heard.add(proposed);
    renewed(session, proposed);
  }

  void renewed(long session, long proposed) {
    Life life = living.get(session);
    if (life != null) {
      life.renewed = Math.max(life.renewed, proposed);
      life.renewInLog(logTime);
    }
  }

  void wrote(SimLink link, Request.Write write, long proposed) {
    Life life = living.get(link.session);
    if (!world.require(life != null, "an ended session writes nothing", link::toString)) {
      return;
    }
    world.require(
        link.number >= life.lastWriter && life.link == link,
        "no write of an old connection follows a newer connection",
        () -> link + " executes " + TraceText.of(write) + " behind " + life.link);
    life.lastWriter = link.number;
    renewed(link.session, proposed);
    if (write instanceof Request.CloseSession) {
      living.remove(link.session);
      world.count(Reached.SESSIONS_CLOSED);
    }
  }

  /** A request has reached the member. */
  void heard(SimLink link) {
    if (isNewest(link)) {
      living.get(link.session).heard.add(world.now());
    }
  }

  /** A member sends replies, as it has decided at this time. */
  void answered(SimLink link, long decided) {
    Life life = all.get(link.session);
    if (life != null) {
      life.believedUntil = Math.max(life.believedUntil, decided + life.timeout * 2 / 3);
      requireNoFalseBelief(life);
    }
  }

  /** A member ends a connection that its client still wants. */
  void dropped(SimLink link) {
    if (world.faultMix == ZooKeeperWorld.FaultMix.CALM && isNewest(link)) {
      Life life = living.get(link.session);
      world.require(
          world.now() - life.heard.last() > life.timeout,
          "a member that is well keeps the connection of a client that is well",
          link::toString);
    }
  }

  void expired(long session) {
    Life life = living.remove(session);
    if (!world.require(life != null, "a session ends once", () -> "session " + session)) {
      return;
    }
    world.sim.trace("EXPIRED the session of " + life.link);
    world.count(Reached.SESSIONS_EXPIRED);
    life.expired = world.now();
    long inLog = logTime - life.renewedInLog;
    world.require(
        inLog >= life.timeout,
        "a session has its whole timeout, and anew after a gap or an election",
        () -> life + " ends after " + inLog / MILLI + " ms of log time");
    long served = life.expired - life.renewed - outagesSince(life.renewed);
    world.require(
        served >= life.timeout - allowanceForDrift(life.timeout),
        "no session ends because the group did not serve",
        () -> life + " ends after " + served / MILLI + " ms in which the group served");
    requireNoFalseBelief(life);
    if (world.faultMix == ZooKeeperWorld.FaultMix.CALM) {
      requireExactEnd(life);
    }
  }

  private void requireNoFalseBelief(Life life) {
    // One that lives must outlast the belief also if the group never hears of it again.
    long end = lives(life.id) ? life.renewed + life.timeout : life.expired;
    long tooLong = life.believedUntil - end;
    world.require(
        tooLong <= allowanceForDrift(life.timeout),
        "a client believes itself connected only while its session lives",
        () -> life + " may end " + tooLong / MILLI + " ms before its client gives up");
  }

  /** Members that are well lose nothing of what they hear, and their clocks are right. */
  private void requireExactEnd(Life life) {
    Long heard = life.heard.floor(life.expired - PASSING_ON);
    long silence = life.expired - (heard == null ? life.heard.first() : heard);
    world.require(
        silence >= life.timeout,
        "no session ends earlier than its timeout after its client was last heard",
        () -> life + " ends after a silence of " + silence / MILLI + " ms");
    world.require(
        silence <= life.timeout * 4 / 3 + 2 * PASSING_ON,
        "a silent client's session ends",
        () -> life + " ends after a silence of " + silence / MILLI + " ms");
  }

  void requireNoneOverdue() {
    for (Life life : living.values()) {
      long inLog = logTime - life.renewedInLog;
      world.require(
          inLog - life.excused <= life.timeout * 9 / 8 + LATENESS,
          "a silent client's session ends",
          () -> life + " lives after " + inLog / MILLI + " ms of log time");
    }
  }

  private long outagesSince(long time) {
    return outages.stream().mapToLong(o -> Math.max(0, o.to() - Math.max(time, o.from()))).sum();
  }
}
