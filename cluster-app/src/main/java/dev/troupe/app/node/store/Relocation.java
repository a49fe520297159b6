package dev.troupe.app.node.store;

import dev.troupe.app.node.settings.Member;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.status.ClusterView;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftNotice;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import dev.troupe.raft.transport.MemberAddresses;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a node does whose address is not the one in the store's log. */
public final class Relocation {

  private static final Logger LOG = LoggerFactory.getLogger(Relocation.class);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final MemberAddresses addresses;
  private final AtomicBoolean underWay = new AtomicBoolean();

  public Relocation(ActorSystem<?> system, NodeSettings settings) {
    this.system = system;
    this.addresses = settings.addresses();
  }

  /** What the operator has to know, if the node has moved. */
  static Optional<String> problem(NodeSettings node, Configuration logged) {
    if (!node.addresses().hasMoved(logged.members())) {
      return Optional.empty();
    }
    return Optional.of(
        "the store's log has %1$s at %2$s: unless all nodes have moved, it stays out until `troupe members add %1$s %3$s` is run at another node"
            .formatted(
                node.name(),
                logged.members().get(node.name()),
                Member.withPort(node.self().host(), node.clusterPort())));
  }

  /** Says so once the store, which is started after this call, has read its log. */
  public static void warnAtStart(ActorSystem<?> system, NodeSettings node, Consumer<String> say) {
    Behavior<RaftNotice.MembersChanged> listener =
        Behaviors.receiveMessage(
            notice -> {
              if (!notice.group().equals(ClusterView.STORE)) {
                return Behaviors.same();
              }
              problem(node, notice.configuration()).ifPresent(say.andThen(LOG::warn));
              return Behaviors.stopped();
            });
    system
        .eventStream()
        .tell(
            new EventStream.Subscribe<>(
                RaftNotice.MembersChanged.class,
                system.systemActorOf(listener, "address-check", Props.empty())));
  }

  /**
   * A node that has moved comes to lead only if a majority has moved with it. It then writes all
   * new addresses into the log in one entry, as a member trusts the log again once its own is
   * right.
   */
  public void step(RaftStatus store) {
    Configuration logged = store.configuration();
    if (store.role() == RoleName.LEADER
        && !logged.isJoint()
        && addresses.hasMoved(logged.members())
        && underWay.compareAndSet(false, true)) {
      Raft.get(system)
          .changeMembers(
              store.group(),
              addresses.asConfigured(logged.voters()),
              addresses.asConfigured(logged.learners()),
              LIMIT)
          .whenComplete(
              (reply, failure) -> {
                LOG.info(
                    "new addresses for the log of {}: {}",
                    store.group(),
                    failure == null ? reply : failure.toString());
                underWay.set(false);
              });
    }
  }
}
