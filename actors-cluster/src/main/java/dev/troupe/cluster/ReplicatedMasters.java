package dev.troupe.cluster;

import dev.troupe.net.MastersJournal;
import dev.troupe.net.Network;
import dev.troupe.raft.Raft;
import dev.troupe.replicated.Leadership;
import dev.troupe.replicated.RaftJournal;
import dev.troupe.replicated.RaftSingleton;
import dev.troupe.replicated.ReplicatedGroup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The masters as singletons on the replicated journal. A voter learns from its member where they
 * are; all other nodes hear it from the leader.
 */
final class ReplicatedMasters implements Masters {
  private static final String ACTOR = "masters-at";
  private static final Duration TELL = Duration.ofMillis(500);

  /** A node forgets a silent leader, so that it also follows a group that was founded anew. */
  private static final Duration FORGET = Duration.ofSeconds(3);

  private enum Timer {
    TELL,
    FORGET
  }

  private final ActorSystem<?> system;
  private final String self;
  private final Network network;
  private final Directory directory;
  private final Optional<ReplicatedGroup> member;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Optional<MastersAt> heard = Optional.empty();

  ReplicatedMasters(ClusterNode node, Optional<ReplicatedGroup> member) {
    this.system = node.system();
    this.self = node.name();
    this.network = node.network();
    this.directory = node.directory();
    this.member = member;
    ActorRef<Object> actor =
        system.systemActorOf(Behaviors.withTimers(this::follow), ACTOR, Props.empty());
    network.register(ACTOR, MastersAt.class, actor);
    if (member.isPresent()) {
      node.shareBeat();
      member.get().subscribe(actor::tell);
    }
  }

  @Override
  public List<String> host(String role, String actor, Function<Run, Behavior<?>> behavior) {
    if (member.isEmpty()) {
      return List.of();
    }
    RaftSingleton.start(
        system, actor, activation -> FencedRun.create(network, actor, activation, behavior));
    return List.of(RaftSingleton.hostName(actor));
  }

  @Override
  public Optional<String> node(String role) {
    return member
        .flatMap(group -> group.leadership().leader())
        .or(() -> heard.map(MastersAt::node));
  }

  @Override
  public Set<String> candidates() {
    return member.map(ReplicatedGroup::membersIfLeader).orElse(Set.of());
  }

  @Override
  public CompletionStage<Void> nextWrite() {
    return member
        .filter(group -> journalsInGroup())
        .map(group -> Raft.get(system).nextCommit(group.settings().group()))
        .orElseGet(Masters.super::nextWrite);
  }

  private boolean journalsInGroup() {
    String named = MastersJournal.of(system).journalPluginId();
    return RaftJournal.IDENTIFIER.equals(
        named.isEmpty()
            ? system.settings().config().getString("pekko.persistence.journal.plugin")
            : named);
  }

  @Override
  public void onChange(Runnable listener) {
    listeners.add(listener);
    listener.run();
  }

  private Behavior<Object> follow(TimerScheduler<Object> timers) {
    return Behaviors.receive(Object.class)
        .onMessage(Leadership.class, now -> onLeadership(now, timers))
        .onMessage(MastersAt.class, told -> onTold(told, timers))
        .onMessageEquals(Timer.TELL, () -> tellOthers(TELL.dividedBy(2)))
        .onMessageEquals(Timer.FORGET, () -> hear(Optional.empty()))
        .build();
  }

  private Behavior<Object> onLeadership(Leadership now, TimerScheduler<Object> timers) {
    if (now.term() > 0) {
      tellOthers(Duration.ZERO);
      timers.startTimerWithFixedDelay(Timer.TELL, TELL);
    } else {
      timers.cancel(Timer.TELL);
    }
    heard = Optional.empty(); // the member's own news is younger
    listeners.forEach(Runnable::run);
    return Behaviors.same();
  }

  private Behavior<Object> tellOthers(Duration slack) {
    long term = member.orElseThrow().leadership().term();
    for (Directory.Node other : directory.playing(Directory.CLUSTER_NODE)) {
      if (term > 0 && !other.name().equals(self)) {
        network.sendWithBeat(other.address(ACTOR), new MastersAt(self, term), slack);
      }
    }
    return Behaviors.same();
  }

  private Behavior<Object> onTold(MastersAt told, TimerScheduler<Object> timers) {
    if (heard.filter(known -> known.term() > told.term()).isPresent()) {
      return Behaviors.same();
    }
    timers.startSingleTimer(Timer.FORGET, FORGET);
    return hear(Optional.of(told));
  }

  private Behavior<Object> hear(Optional<MastersAt> now) {
    if (!now.equals(heard)) {
      heard = now;
      listeners.forEach(Runnable::run);
    }
    return Behaviors.same();
  }
}
