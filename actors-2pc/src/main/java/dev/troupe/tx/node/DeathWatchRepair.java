package dev.troupe.tx.node;

import dev.troupe.cluster.NodeExtensionId;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressTerminated;
import org.apache.pekko.actor.EmptyLocalActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.dispatch.sysmsg.Watch;
import org.apache.pekko.event.AddressTerminatedTopic;
import org.apache.pekko.remote.RemoteActorRef;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.ArteryTransport;
import org.apache.pekko.remote.artery.AssociationState;
import org.apache.pekko.remote.artery.InboundControlJunction.ControlMessageObserver;
import org.apache.pekko.remote.artery.InboundControlJunction.ControlMessageSubject;
import org.apache.pekko.remote.artery.InboundEnvelope;
import org.apache.pekko.remote.artery.SystemMessageDelivery.Ack;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.util.Try;

/**
 * Keeps death watch working towards a node that has restarted before its old member was removed.
 *
 * <p>At that removal Artery 1.7 numbers its system messages from 1 again, though the new
 * incarnation has already taken some. That drops as many as duplicates. A shard region whose Watch
 * is among them sends to the dead region for ever. So this uses the numbers up with messages that
 * have no effect.
 */
final class DeathWatchRepair implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(DeathWatchRepair.class);
  private static final NodeExtensionId<DeathWatchRepair> ID =
      new NodeExtensionId<>(DeathWatchRepair::new);

  /** For the messages whose acknowledgements are still under way. */
  private static final int UNACKNOWLEDGED = 64;

  private final Map<Address, Ack> lastAcks = new ConcurrentHashMap<>();

  private DeathWatchRepair(ActorSystem<?> system) {
    try {
      if (system.classicSystem().provider() instanceof RemoteActorRefProvider remoting
          && remoting.transport() instanceof ArteryTransport artery) {
        Field subject = ArteryTransport.class.getDeclaredField("controlSubject");
        subject.setAccessible(true);
        ((ControlMessageSubject) subject.get(artery)).attach(new Acks(artery));
        AddressTerminatedTopic.get(system).subscribe(new Removals(artery));
      }
    } catch (LinkageError | ReflectiveOperationException otherVersion) {
      warn(otherVersion);
    }
  }

  static void start(ActorSystem<?> system) {
    ID.of(system);
  }

  private static void warn(Throwable cause) {
    LOG.warn(
        "This Pekko has other internals: restart a node only after the cluster has removed its old member",
        cause);
  }

  private static void useUpNumbers(ArteryTransport artery, Address node, long count) {
    // A full buffer would quarantine the node.
    int max = artery.settings().Advanced().SysMsgBufferSize() / 2;
    var nobody = (RemoteActorRef) artery.provider().resolveActorRef(node + "/system/tx-nobody");
    for (long sent = 0; sent < Math.min(count, max); sent++) {
      artery.send(new Watch(nobody, nobody), ActorRef.noSender(), nobody);
    }
  }

  private final class Acks implements ControlMessageObserver {
    private final ArteryTransport artery;

    Acks(ArteryTransport artery) {
      this.artery = artery;
    }

    @Override
    public void notify(InboundEnvelope envelope) {
      try {
        if (envelope.message() instanceof Ack ack) {
          onAck(ack.from().address(), ack);
        }
      } catch (LinkageError | RuntimeException otherVersion) {
        warn(otherVersion);
      }
    }

    /** An incarnation's first message may be a repeat of one that its predecessor has missed. */
    private void onAck(Address node, Ack ack) {
      Ack before = lastAcks.put(node, ack);
      if (ack.seqNo() == 1
          && !ack.equals(before)
          && artery.association(node).associationState().incarnation() > 1) {
        useUpNumbers(artery, node, 1);
      }
    }

    @Override
    public void controlSubjectCompleted(Try<Done> signal) {}
  }

  /** No actor: it runs inside Pekko's remote watcher, so that no Watch can overtake it. */
  @SuppressWarnings("serial")
  private final class Removals extends EmptyLocalActorRef {
    private final ArteryTransport artery;

    Removals(ArteryTransport artery) {
      super(artery.provider(), artery.provider().tempPath(), artery.system().eventStream());
      this.artery = artery;
    }

    @Override
    public void $bang(Object message, ActorRef sender) {
      try {
        if (message instanceof AddressTerminated removed) {
          onRemoved(removed.address());
        }
      } catch (LinkageError | RuntimeException otherVersion) {
        warn(otherVersion);
      }
    }

    private void onRemoved(Address node) {
      Ack last = lastAcks.remove(node);
      AssociationState link = artery.association(node).associationState();
      if (link.incarnation() == 1 || link.isQuarantined()) {
        return;
      }
      UniqueAddress peer = link.uniqueRemoteAddress().get();
      if (hasLeft(peer)) {
        return;
      }
      long taken = last != null && last.from().equals(peer) ? last.seqNo() : 0;
      useUpNumbers(artery, node, taken + UNACKNOWLEDGED);
    }

    /** Such a member is quarantined only later. The cluster's state may lag behind its removal. */
    private boolean hasLeft(UniqueAddress peer) {
      var member = new org.apache.pekko.cluster.UniqueAddress(peer.address(), peer.uid());
      CurrentClusterState state = Cluster.get(artery.system()).state();
      return state.memberTombstones().contains(member)
          || state
              .members()
              .exists(
                  one ->
                      one.uniqueAddress().equals(member)
                          && one.status().equals(MemberStatus.exiting()));
    }
  }
}
