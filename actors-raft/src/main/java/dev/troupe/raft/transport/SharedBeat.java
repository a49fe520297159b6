package dev.troupe.raft.transport;

import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.transport.HeartbeatHub.Beat;
import dev.troupe.raft.transport.HeartbeatHub.Bundle;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The heartbeat timer of all leaders on a node with few groups. At each beat a peer gets one
 * message, with the heartbeats for its idle followers and the answers to its own. The peer's {@link
 * HeartbeatHub} opens it. Other systems join in through {@link NodeBeat}.
 */
public final class SharedBeat extends AbstractBehavior<SharedBeat.Command> {

  public sealed interface Command {}

  /** This group's leader has handed over its heartbeats, and waits for the next beat. */
  public record Remind(String group) implements Command {}

  /** A heartbeat or an answer. It replaces the one of its group that still waits. */
  public record Carry(String peer, String group, RaftMessage message) implements Command {}

  /** Another system holds a heartbeat back for the next beat. */
  enum OthersWait implements Command {
    INSTANCE
  }

  private enum Signal implements Command {
    BEAT,
    FLUSH
  }

  private final TimerScheduler<Command> timers;
  private final HeartbeatHub.Links links;
  private final Duration interval;
  private final Set<String> leaders = new LinkedHashSet<>();
  private final Map<String, Map<String, Beat>> byPeer = new LinkedHashMap<>();
  private boolean flushScheduled;
  private boolean othersWait;

  private SharedBeat(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      HeartbeatHub.Links links,
      Duration interval) {
    super(context);
    this.timers = timers;
    this.links = links;
    this.interval = interval;
  }

  public static Behavior<Command> create(HeartbeatHub.Links links, Duration interval) {
    Behavior<Command> beat =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(timers -> new SharedBeat(context, timers, links, interval)));
    // A restart would forget the leaders that wait.
    return Behaviors.supervise(beat).onFailure(SupervisorStrategy.resume());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Carry.class, this::onCarry)
        .onMessage(Remind.class, this::onRemind)
        .onMessageEquals(OthersWait.INSTANCE, this::onOthersWait)
        .onMessageEquals(Signal.BEAT, this::onBeat)
        .onMessageEquals(Signal.FLUSH, this::onFlush)
        .build();
  }

  private Behavior<Command> onRemind(Remind remind) {
    leaders.add(remind.group());
    scheduleFlush();
    return keepBeating();
  }

  private Behavior<Command> onCarry(Carry carry) {
    byPeer
        .computeIfAbsent(carry.peer(), none -> new LinkedHashMap<>())
        .put(carry.group(), new Beat(carry.group(), carry.message()));
    if (carry.message().plain() instanceof RaftMessage.AppendEntries) {
      scheduleFlush();
    }
    return keepBeating();
  }

  private Behavior<Command> onOthersWait() {
    othersWait = true;
    return keepBeating();
  }

  /** Members share this thread, so the other leaders' heartbeats are in the mailbox already. */
  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      getContext().getSelf().tell(Signal.FLUSH);
    }
  }

  private Behavior<Command> keepBeating() {
    if (!timers.isTimerActive(Signal.BEAT)) {
      timers.startTimerWithFixedDelay(Signal.BEAT, interval);
    }
    return this;
  }

  private Behavior<Command> onBeat() {
    if (!leaders.isEmpty()) {
      leaders.forEach(group -> links.toMember(group, MemberProtocol.Timeout.HEARTBEAT));
      leaders.clear();
    } else if (!byPeer.isEmpty() || othersWait) {
      scheduleFlush();
    } else {
      timers.cancel(Signal.BEAT);
    }
    return this;
  }

  private Behavior<Command> onFlush() {
    flushScheduled = false;
    byPeer.forEach(
        (peer, byGroup) -> links.toPeerAtBeat(peer, new Bundle(List.copyOf(byGroup.values()))));
    byPeer.clear();
    othersWait = false;
    links.afterBeat();
    return this;
  }
}
