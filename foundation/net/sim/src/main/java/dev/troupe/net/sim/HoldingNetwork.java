package dev.troupe.net.sim;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.ForwardingNetwork;
import dev.troupe.net.Network;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;

/**
 * Holds each heartbeat for its whole slack, which is the longest that a voter's beat lets it wait.
 * As on a voter, the next message to the same node takes it along.
 */
@InternalApi
public final class HoldingNetwork implements ForwardingNetwork {

  /** Tests rely on the exact runs of lower seeds. */
  public static final long FIRST_SEED = 20_000_000;

  private final Network network;
  private final ActorSystem<?> system;
  private final Map<String, Runnable> heldByNode = new HashMap<>();

  private HoldingNetwork(Network network, ActorSystem<?> system) {
    this.network = network;
    this.system = system;
  }

  /** Every fifth seed keeps the plain network, which a node without a vote has. */
  public static Network bySeed(long seed, Network plain, ActorSystem<?> system) {
    return seed >= FIRST_SEED && seed % 5 != 4 ? new HoldingNetwork(plain, system) : plain;
  }

  @Override
  public Network network() {
    return network;
  }

  @Override
  public void send(Address to, KryoMessage message) {
    Runnable held = heldByNode.remove(to.node());
    if (held != null) {
      held.run();
    }
    network.send(to, message);
  }

  @Override
  public void sendWithBeat(Address to, KryoMessage message, Duration slack) {
    if (slack.isZero() || heldByNode.containsKey(to.node())) {
      send(to, message);
      return;
    }
    Runnable held = () -> network.send(to, message);
    heldByNode.put(to.node(), held);
    Runnable beat =
        () -> {
          if (heldByNode.remove(to.node(), held)) {
            held.run();
          }
        };
    system.scheduler().scheduleOnce(slack, beat, system.executionContext());
  }
}
