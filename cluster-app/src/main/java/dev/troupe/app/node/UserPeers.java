package dev.troupe.app.node;

import dev.troupe.app.ops.Ports;
import dev.troupe.app.users.ClusterUsers;
import dev.troupe.cluster.Directory;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Describes a node and its peers to its replica of the users.
 *
 * @param isNew its folder had no journal at this start
 */
record UserPeers(ActorSystem<?> system, NodeSettings settings, boolean isNew)
    implements ClusterUsers.Node {
  @Override
  public Path data() {
    return settings.data();
  }

  /** The voters forget an absent node that has neither a vote nor data. */
  @Override
  public boolean mayHaveBeenLeftOut() {
    return isNew || !settings.votes();
  }

  /**
   * Without TLS all nodes are on this machine. If no other one runs, this one has nothing to serve,
   * and may tell its clients so.
   */
  @Override
  public boolean mustWait() {
    Stream<Seeds.Seed> members =
        settings.members().values().stream()
            .filter(it -> !it.equals(settings.self()))
            .map(it -> new Seeds.Seed(it.host(), it.clusterPort()));
    return settings.tls().isPresent()
        || seeds().service().isPresent()
        || Stream.concat(members, seeds().listed().stream())
            .anyMatch(it -> !Ports.isFree(it.host(), it.port()));
  }

  @Override
  public Set<String> founders() {
    return settings.votes() && !settings.joins() ? listed() : Set.of();
  }

  /** Nodes without a vote speak only with the voters, so the traffic grows linearly. */
  @Override
  public Set<String> peers() {
    Set<String> peers = listed();
    for (var member : Cluster.get(system).state().getMembers()) {
      if (settings.votes() || !member.hasRole(Directory.NO_VOTE)) {
        peers.add(member.address().toString());
      }
    }
    peers.remove(settings.self().address());
    return peers;
  }

  @Override
  public Set<String> informants() {
    Set<String> all = peers();
    seeds().listed().forEach(seed -> all.add(seed.address()));
    return all;
  }

  private Set<String> listed() {
    return new TreeSet<>(settings.members().values().stream().map(Member::address).toList());
  }

  private Seeds seeds() {
    return Seeds.read(new SettingsReader(system.settings().config()));
  }
}
