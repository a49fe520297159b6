package dev.troupe.app.node.membership;

import dev.troupe.cluster.Directory;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.role.MemberControl;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Tells this node's members where the cluster's voters are. After an absence, or on a new disk, a
 * node may have to answer a leader that neither its file nor its log names.
 */
public final class VoterAddresses {
  private VoterAddresses() {}

  public static Cancellable start(ActorSystem<?> system) {
    return Raft.get(system)
        .followStatus(
            groups ->
                groups.stream()
                    .filter(VoterAddresses::mayLackAnAddress)
                    .forEach(own -> introduce(system, Raft.get(system).control(own.group()))));
  }

  private static boolean mayLackAnAddress(RaftStatus own) {
    return own.role() != RaftStatus.RoleName.STOPPED
        && own.term() > 0
        && own.leader().filter(own.configuration()::isMember).isEmpty();
  }

  private static void introduce(ActorSystem<?> system, MemberControl own) {
    for (var node : Cluster.get(system).state().getMembers()) {
      if (!node.hasRole(Directory.NO_VOTE)) {
        MemberDirectory.name(node)
            .ifPresent(name -> own.introduce(name, node.address().toString()));
      }
    }
  }
}
