package dev.troupe.raft;

import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.raft.transport.HeartbeatHub;
import dev.troupe.raft.transport.SharedBeat;
import dev.troupe.testkit.sim.SimNodeContext;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** A simulated member's network on a node with a {@link SharedBeat}. */
record SimulatedBeat(String group, ActorRef<SharedBeat.Command> beat, RaftNetwork direct)
    implements RaftNetwork {

  /** For a node of a {@link RaftWorld}. */
  static RaftNetwork start(
      ActorContext<?> context, SimNodeContext node, RaftNetwork direct, Runnable onBundle) {
    RaftSettings settings = RaftSettings.of(context.getSystem().settings().config());
    var member =
        context
            .getSystem()
            .classicSystem()
            .actorSelection(context.getSelf().path().child("member"));
    HeartbeatHub.Links links =
        new HeartbeatHub.Links() {
          @Override
          public void toPeer(String peer, HeartbeatHub.Bundle bundle) {
            onBundle.run();
            node.network().send(peer, "hub", bundle);
          }

          @Override
          public void toMember(String group, MemberProtocol.Command message) {
            member.tell(message, org.apache.pekko.actor.ActorRef.noSender());
          }
        };
    var hub = HeartbeatHub.create(links, settings.coalescing(), settings.heartbeatInterval());
    node.network().register("hub", context.spawn(hub, "hub"));
    return new SimulatedBeat(
        "g", context.spawn(SharedBeat.create(links, settings.heartbeatInterval()), "beat"), direct);
  }

  @Override
  public void toMember(String node, Object message) {
    direct.toMember(node, message);
  }

  @Override
  public void toClient(String node, Object message) {
    direct.toClient(node, message);
  }

  @Override
  public void toMemberWithBeat(String node, Object message) {
    beat.tell(new SharedBeat.Carry(node, group, (RaftMessage) message));
  }

  @Override
  public boolean remindAtBeat() {
    beat.tell(new SharedBeat.Remind(group));
    return true;
  }

  @Override
  public boolean hasGroupIds() {
    return direct.hasGroupIds();
  }

  @Override
  public boolean isThrifty() {
    return direct.isThrifty();
  }
}
