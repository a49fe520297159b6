package dev.troupe.cluster;

import com.typesafe.config.Config;
import dev.troupe.cluster.Envelope.Receipt;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.DataLane;
import dev.troupe.net.NodeClock;
import dev.troupe.raft.transport.NodeBeat;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import scala.concurrent.ExecutionContextExecutor;

/**
 * A node's path over Pekko's remoting: a link to each member that it sends to, and one inbox. Both
 * work on Artery's dispatcher, which saves a change of thread at each end.
 */
final class Remoting {
  private static final String DISPATCHER = "pekko.remote.artery.advanced.use-dispatcher";

  private record Destination(String member, Address system) {}

  private final ActorSystem<?> system;
  private final DataLane lane;
  private final KryoCodec codec;
  private final RemotingLimits limits;
  private final RemotingMeter meter = new RemotingMeter();
  private final Map<Destination, MemberLink> links = new ConcurrentHashMap<>();
  private final Map<Long, MemberLink> byId = new ConcurrentHashMap<>();
  private final ExecutionContextExecutor executor;
  private final MemberLink.World world;
  private volatile Optional<HeldHeartbeats> heartbeats = Optional.empty();

  /** Starts the inbox, which delivers to the receivers of the lane. */
  Remoting(ActorSystem<?> system, DataLane lane) {
    Config config = system.settings().config();
    this.system = system;
    this.lane = lane;
    this.codec = KryoCodec.of(system);
    this.limits = RemotingLimits.of(config);
    String named = config.getString(DISPATCHER);
    DispatcherSelector dispatcher =
        named.isEmpty()
            ? DispatcherSelector.defaultDispatcher()
            : DispatcherSelector.fromConfig(named);
    this.executor = system.dispatchers().lookup(dispatcher);
    ActorRef<Object> inbox =
        system.systemActorOf(
            EnvelopeInbox.create(
                () -> new IncomingLink(limits, meter, this::deliver),
                this::on,
                peer -> heartbeats.ifPresent(held -> held.onOffer(peer))),
            EnvelopeInbox.nameOn(lane.address("").node()),
            dispatcher);
    this.world = new MemberLink.World(limits, meter, inbox.narrow(), executor, this::later);
  }

  /** From now on heartbeats travel with Raft's. */
  void share(NodeBeat beat) {
    String self = system.address().toString();
    HeldHeartbeats held = new HeldHeartbeats(beat, self, NodeClock.system(), codec::toBytes);
    beat.share(held);
    heartbeats = Optional.of(held);
  }

  /**
   * The caller's thread writes the bytes, as on the lane: only they tell a message's size.
   *
   * @param slack how long the message may wait for the beat
   */
  void send(Directory.Node member, String actor, KryoMessage message, Duration slack) {
    try {
      byte[] bytes = codec.toBytes(message);
      if (bytes.length > limits.maxMessageBytes()) {
        meter.refused(member.address(actor), limits.tooLarge(bytes.length));
        return;
      }
      MemberLink link =
          links.computeIfAbsent(new Destination(member.name(), member.system()), this::open);
      if (slack.isZero() || heartbeats.isEmpty()) {
        link.send(actor, bytes);
      } else {
        heartbeats.get().send(member.system().toString(), link, actor, bytes, slack);
      }
    } catch (KryoFormatException e) {
      meter.refused(member.address(actor), e.getMessage());
    }
  }

  private MemberLink open(Destination to) {
    ActorRef<Envelope> inbox =
        ActorRefResolver.get(system)
            .resolveActorRef(to.system() + "/system/" + EnvelopeInbox.nameOn(to.member()));
    MemberLink link = new MemberLink(world, ThreadLocalRandom.current().nextLong(), inbox::tell);
    byId.put(link.id(), link);
    return link;
  }

  /** Forgets the links to members that have left or moved. */
  void keepOnly(Map<String, Directory.Node> members) {
    links.forEach(
        (to, link) -> {
          Directory.Node member = members.get(to.member());
          if (member == null || !member.system().equals(to.system())) {
            links.remove(to);
            byId.remove(link.id());
            link.dropWaiting();
          }
        });
  }

  RemotingCounters counters() {
    return meter.counters();
  }

  private void deliver(String actor, byte[] bytes) {
    meter.messagesIn.increment();
    try {
      if (actor.equals(HeldHeartbeats.RAFT) && heartbeats.isPresent()) {
        heartbeats.get().deliver(codec.fromBytes(bytes));
      } else if (!lane.deliver(actor, codec.fromBytes(bytes))) {
        meter.dropped.increment();
      }
    } catch (KryoFormatException e) { // of another version, perhaps; the next one may be readable
      meter.refused(lane.address(actor), e.getMessage());
    }
  }

  private void on(Receipt receipt) {
    MemberLink link = byId.get(receipt.link());
    if (link != null) {
      link.on(receipt);
    }
  }

  private void later(Runnable task) {
    try {
      system.scheduler().scheduleOnce(MemberLink.PROBE_EVERY, task, executor);
    } catch (IllegalStateException systemHasEnded) {
      // No receipt can come any more.
    }
  }
}
