package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RemoteGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/** Finds the leaders of the voters' groups for a node that has no members of them. */
@InternalApi
public final class RemoteGroups {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
  private static final Duration LEADER_COUNTS = Duration.ofSeconds(3);

  private final ActorSystem<?> system;
  private final VoterGroups groups;
  private final Map<String, RemoteGroup> clients = new ConcurrentHashMap<>();
  private final Streaks leaderless = new Streaks(LEADER_COUNTS);

  public RemoteGroups(ActorSystem<?> system, VoterGroups groups) {
    this.system = system;
    this.groups = groups;
  }

  /** Asks the voters until the result is cancelled. */
  public Cancellable start() {
    return system
        .scheduler()
        .scheduleWithFixedDelay(INTERVAL, INTERVAL, this::askVoters, system.executionContext());
  }

  /** Starts a client that follows the group's leader. */
  public GroupClient connect(String group) {
    return clients.computeIfAbsent(group, Raft.get(system)::connect);
  }

  /** Each answer counts at once. A survey would wait for the dead leader first. */
  private void askVoters() {
    forgetSilentLeaders();
    Surveyor surveyor = groups.surveyor();
    groups.voters().values().stream()
        .filter(surveyor.members()::contains)
        .forEach(voter -> surveyor.report(voter, ANSWER_LIMIT).thenAccept(this::onReport));
  }

  /** A command that is sent to nobody fails as certainly not executed. */
  private synchronized void forgetSilentLeaders() {
    leaderless
        .lasting(Set.copyOf(clients.keySet()), System.nanoTime())
        .forEach(group -> clients.get(group).followNobody());
  }

  /** The client ignores a deposed leader, by its term. */
  private synchronized void onReport(Report report) {
    if (report.isMoving()) {
      return;
    }
    Map<String, String> addresses = new HashMap<>(groups.voters());
    addresses.put(report.name(), report.address());
    report
        .groups()
        .forEach(
            (group, member) -> {
              if (member.leads() > 0 && clients.containsKey(group)) {
                leaderless.end(group);
                clients.get(group).follow(report.name(), member.leads(), addresses);
              }
            });
  }
}
