package dev.troupe.raft.lane;

import com.typesafe.config.Config;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.kryo.LinkConditions;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.raft.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * Raft's direct connections: a {@link DataLane} for its messages alone, on the members' {@link
 * NodeLoop}, so that a message is handled on the thread that has read it.
 *
 * <p>Nodes ask each other over Pekko's remoting where they listen. The remoting also carries all
 * messages while there is no connection, so messages may overtake each other.
 */
@InternalApi
public final class Lanes {

  /** What nodes say to each other about lanes. */
  public sealed interface Message extends KryoMessage {}

  /** Asks where a node listens, for the ActorSystem at this address. */
  public record Where(String from) implements Message {}

  /** The ActorSystem {@code at} this address listens there. */
  public record Here(String at, String host, int port) implements Message {}

  /** A node of 0.6 has another name, and other frames. The two use only the remoting. */
  private static final String NAME = "raft-connections";

  private static final String ARTERY = "pekko.remote.artery.";
  private static final long SEEK_AGAIN_NANOS = Duration.ofMillis(500).toNanos();
  private static final long MAX_BYTES = 1 << 30;

  private final DataLane lane;
  private final ActorRefResolver resolver;
  private final String self;
  private final Map<String, Address> places = new ConcurrentHashMap<>();
  private final Map<String, Long> soughtAt = new ConcurrentHashMap<>();
  private volatile String prefix = prefix(ClusterVersion.OF_PROGRAM);

  private Lanes(ActorSystem<?> system, LaneLimits limits, String host) {
    Config config = system.settings().config();
    String bindHost = config.getString(ARTERY + "bind.hostname");
    long frame = Math.min(MAX_BYTES, config.getBytes(ARTERY + "advanced.maximum-frame-size"));
    NodeLoop node = NodeLoop.of(system);
    this.resolver = ActorRefResolver.get(system);
    this.self = system.address().toString();
    this.lane =
        DataLane.besideRemoting(
            system,
            new LaneSettings.Listen(bindHost.isEmpty() ? host : bindHost, host, limits.port()),
            Map.of(
                "max-message-bytes", frame,
                "max-waiting-bytes", Math.min(MAX_BYTES, Math.max(frame, limits.maxWaitingBytes())),
                "silent-after", Math.min(3_600_000, Math.max(1_000, limits.deadAfter().toMillis())),
                "allowed-networks", List.of()),
            node.loops(),
            node.channel());
    system.systemActorOf(directory(host), NAME, Props.empty());
    system.classicSystem().registerOnTermination(lane::close);
  }

  /**
   * Empty if there are to be no direct connections. A test that cuts Artery's links means to cut
   * all, and only Troupe's test kit can cut these too.
   */
  public static Optional<Lanes> of(ActorSystem<?> system, LaneLimits limits) {
    Config config = system.settings().config();
    return system
        .address()
        .getHost()
        .filter(
            host ->
                limits.enabled()
                    && Set.of("tcp", "tls-tcp").contains(config.getString(ARTERY + "transport"))
                    && (!config.getBoolean(ARTERY + "advanced.test-mode")
                        || LinkConditions.of(system).isPresent()))
        .map(host -> new Lanes(system, limits, host));
  }

  /** To be called once for an actor system with members: ends its thread with the system. */
  public static void endWith(ActorSystem<?> system) {
    org.apache.pekko.actor.ActorSystem classic = system.classicSystem();
    classic.registerOnTermination(() -> NodeLoop.end(classic.settings()));
  }

  private Behavior<Message> directory(String host) {
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Where ask) {
            directoryOf(ask.from()).tell(new Here(self, host, lane.port()));
          } else if (message instanceof Here here && soughtAt.containsKey(here.at())) {
            places.put(here.at(), new Address(here.at(), here.host(), here.port(), NAME));
            connect(here.at());
          }
          return Behaviors.same();
        });
  }

  private ActorRef<Message> directoryOf(String address) {
    return resolver.resolveActorRef(address + "/system/" + NAME);
  }

  /** Messages that others send to this name, of at most 253 characters, go there from now on. */
  public void register(String name, ActorRef<Object> receiver) {
    ClusterVersion.ADDRESSABLE.forEach(
        program -> lane.register(prefix(program) + name, Object.class, receiver));
  }

  /** From now on names the receivers so that no program before this one finds any. */
  public void fence(int program) {
    prefix = prefix(program);
  }

  private static String prefix(int program) {
    return program == ClusterVersion.OF_PROGRAM ? program + "/" : "/";
  }

  public int port() {
    return lane.port();
  }

  public boolean isUp(String address) {
    Address place = places.get(address);
    return place != null && lane.isConnected(place);
  }

  /**
   * Sends without waiting. The message is lost if {@code max-waiting-bytes} wait already.
   *
   * @return false if there is no connection to that node, which is then looked for
   */
  public boolean send(String address, String receiver, Object message) {
    if (!isUp(address)) {
      seek(address);
      return false;
    }
    lane.send(places.get(address).of(prefix + receiver), (KryoMessage) message);
    return true;
  }

  /** Also tries the node's last place, since the remoting may still be cut off. */
  private void seek(String address) {
    long now = System.nanoTime();
    Long last = soughtAt.get(address);
    if (last == null || now - last >= SEEK_AGAIN_NANOS) {
      soughtAt.put(address, now);
      directoryOf(address).tell(new Where(self));
      connect(address);
    }
  }

  /** A lane connects when it has a message. This one has no receiver. */
  private void connect(String address) {
    Address place = places.get(address);
    if (place != null) {
      lane.send(place, new Where(self));
    }
  }
}
