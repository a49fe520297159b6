package dev.troupe.app.node.services;

import dev.troupe.app.migration.UserFiles;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.node.settings.Seeds;
import dev.troupe.app.node.settings.SettingsReader;
import dev.troupe.app.place.Ports;
import dev.troupe.app.users.UserHost;
import dev.troupe.cluster.Directory;
import dev.troupe.raft.typed.RaftBehavior;
import dev.troupe.raft.typed.RaftRef;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/** Describes a node and its peers to its actor for the users. */
public record UserPeers(ActorSystem<?> system, NodeSettings settings) implements UserHost {

  @Override
  public boolean predatesUsers() {
    return UserFiles.predatesUsers(settings.data());
  }

  @Override
  public String self() {
    return settings.self().address();
  }

  @Override
  public boolean votes() {
    return settings.votes();
  }

  /** The voters may not know an absent node that has no vote, or has not been added yet. */
  @Override
  public boolean mayHaveBeenLeftOut() {
    return !votes() || (settings.joins() && !Files.exists(settings.data().resolve("store.joined")));
  }

  @Override
  public SortedSet<String> voters() {
    SortedSet<String> voters = inCluster(true);
    configured().forEach(it -> voters.add(it.address()));
    return voters;
  }

  @Override
  public SortedSet<String> peers() {
    SortedSet<String> peers = voters();
    peers.addAll(inCluster(false));
    return peers;
  }

  /** Those of the settings, or those that have formed a cluster without the others. */
  @Override
  public boolean areAllFounders(Set<String> nodes) {
    Set<String> formed = inCluster(true);
    return votes()
        && (nodes.containsAll(voters()) || (formed.contains(self()) && nodes.containsAll(formed)));
  }

  /** Without TLS all nodes are on this machine, where a free port shows that a node is down. */
  @Override
  public Set<String> mayBeRunning() {
    Set<String> running = new HashSet<>();
    configured()
        .filter(it -> settings.tls().isPresent() || !Ports.isFree(it.host(), it.port()))
        .forEach(it -> running.add(it.address()));
    return running;
  }

  @Override
  public CompletableFuture<RaftRef> startMember(RaftBehavior<?> behavior) {
    return UserGroup.of(system).start(behavior);
  }

  private SortedSet<String> inCluster(boolean voting) {
    SortedSet<String> addresses = new TreeSet<>();
    for (var member : Cluster.get(system).state().getMembers()) {
      if (member.hasRole(Directory.NO_VOTE) != voting) {
        addresses.add(member.address().toString());
      }
    }
    return addresses;
  }

  private Stream<Seeds.Seed> configured() {
    return votes()
        ? settings.members().values().stream()
            .map(it -> new Seeds.Seed(it.host(), it.clusterPort()))
        : seeds().listed().stream();
  }

  private Seeds seeds() {
    return Seeds.read(new SettingsReader(system.settings().config()));
  }
}
