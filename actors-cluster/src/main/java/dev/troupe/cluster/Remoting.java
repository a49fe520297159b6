package dev.troupe.cluster;

import com.typesafe.config.Config;
import dev.troupe.cluster.Envelope.Receipt;
import dev.troupe.kryo.KryoCodec;
import dev.troupe.kryo.KryoFormatException;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.DataLane;
import java.util.Map;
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
            EnvelopeInbox.create(() -> new IncomingLink(limits, meter, this::deliver), this::on),
            EnvelopeInbox.nameOn(lane.address("").node()),
            dispatcher);
    this.world = new MemberLink.World(limits, meter, inbox.narrow(), executor, this::later);
  }

  /** The caller's thread writes the bytes, as on the lane: only they tell a message's size. */
  void send(Directory.Node member, String actor, KryoMessage message) {
    try {
      byte[] bytes = codec.toBytes(message);
      if (bytes.length > limits.maxMessageBytes()) {
        meter.refused(member.address(actor), limits.tooLarge(bytes.length));
      } else {
        links
            .computeIfAbsent(new Destination(member.name(), member.system()), this::open)
            .send(actor, bytes);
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
      if (!lane.deliver(actor, codec.fromBytes(bytes))) {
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
