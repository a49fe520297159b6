package dev.troupe.app.node;

import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachabilityEvent;
import org.apache.pekko.cluster.ClusterEvent.ReachableMember;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/** The ActorSystem's first actor: tells the log how the cluster changes. */
final class NodeGuardian extends AbstractBehavior<ClusterDomainEvent> {
  static Behavior<ClusterDomainEvent> create() {
    return Behaviors.setup(NodeGuardian::new);
  }

  private NodeGuardian(ActorContext<ClusterDomainEvent> context) {
    super(context);
    var subscriptions = Cluster.get(context.getSystem()).subscriptions();
    subscriptions.tell(Subscribe.create(context.getSelf().narrow(), MemberEvent.class));
    subscriptions.tell(Subscribe.create(context.getSelf().narrow(), ReachabilityEvent.class));
  }

  @Override
  public Receive<ClusterDomainEvent> createReceive() {
    return newReceiveBuilder()
        .onMessage(MemberEvent.class, event -> log(event.member(), event.member().status()))
        .onMessage(UnreachableMember.class, event -> log(event.member(), "lost"))
        .onMessage(ReachableMember.class, event -> log(event.member(), "back"))
        .build();
  }

  private Behavior<ClusterDomainEvent> log(Member member, Object state) {
    getContext().getLog().info("member {} is {}", member.address(), state);
    return this;
  }
}
