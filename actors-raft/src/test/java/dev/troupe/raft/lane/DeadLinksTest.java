package dev.troupe.raft.lane;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.FreePorts;
import dev.troupe.testkit.process.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections on which bytes vanish, and nobody says so. */
@Tag("slow")
class DeadLinksTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(20));
  private static final String BEHIND_RELAYS = "127.0.1.2";

  private final List<ActorSystem<?>> systems = new ArrayList<>();

  /**
   * An actor system.
   *
   * @param host by which others reach it
   * @param port of its remoting, 0 for any
   * @param lanePort likewise
   */
  private ActorSystem<?> start(String host, int port, int lanePort) {
    Config config =
        ConfigFactory.parseString(
                """
                pekko.loglevel = WARNING
                pekko.actor.provider = remote
                pekko.remote.artery {
                  transport = tcp
                  canonical { hostname = "%s", port = %d }
                  bind { hostname = "127.0.0.1", port = %d }
                }
                troupe.raft.lane.port = %d
                """
                    .formatted(host, port, port, lanePort))
            .withFallback(ConfigFactory.load());
    ActorSystem<?> system = ActorSystem.create(Behaviors.empty(), "links", config);
    systems.add(system);
    return system;
  }

  private static Lanes lanes(ActorSystem<?> system, int port) {
    return Lanes.of(system, new LaneLimits(true, port, Duration.ofSeconds(1), 1 << 20))
        .orElseThrow();
  }

  @AfterEach
  void stopAll() throws Exception {
    for (ActorSystem<?> system : systems) {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void aLaneWithoutAnswersIsGivenUpAndMadeAnew() throws Exception {
    int port = FreePorts.one();
    int lanePort = FreePorts.one();
    try (TcpRelay remoting = TcpRelay.to(port, new InetSocketAddress(BEHIND_RELAYS, port));
        TcpRelay lane = TcpRelay.to(lanePort, new InetSocketAddress(BEHIND_RELAYS, lanePort))) {
      assertThat(remoting.port()).isEqualTo(port);
      Lanes from = lanes(start("127.0.0.1", 0, 0), 0);
      ActorSystem<?> other = start(BEHIND_RELAYS, port, lanePort);
      lanes(other, lanePort);
      String to = other.address().toString();
      Await.until("a lane", LIMIT, () -> isUp(from, to));
      lane.dropFromTarget();
      Await.until("is given up", LIMIT, () -> !from.isUp(to));
      lane.heal();
      Await.until("is there again", LIMIT, () -> isUp(from, to));
    }
  }

  /** Whoever sends looks for a lane. */
  private static boolean isUp(Lanes from, String to) {
    return from.isUp(to) || from.send(to, "nobody", new Lanes.Where("here"));
  }

  /** Remoting speaks to somebody who takes connections, and never answers. */
  @Test
  void connectionsOfRemotingThatAreEndedAreMadeAnew() throws Exception {
    ActorSystem<?> system = start("127.0.0.1", 0, 0);
    ArteryConnections connections = ArteryConnections.of(system).orElseThrow();
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      mute.setSoTimeout((int) LIMIT.toMillis());
      Address peer = new Address("pekko", "links", "127.0.0.1", mute.getLocalPort());
      ActorRef<Object> nobody =
          ActorRefResolver.get(system).resolveActorRef(peer + "/system/nobody");
      nobody.tell("are you there?");
      List<Socket> dead = List.of(accept(mute), accept(mute)); // for control, and for the rest
      connections.end(peer);
      for (Socket socket : dead) {
        awaitEnd(socket);
      }
      nobody.tell("are you there now?");
      accept(mute).close();
      accept(mute).close();
    }
  }

  private static void awaitEnd(Socket socket) throws IOException {
    try {
      socket.getInputStream().readAllBytes();
    } catch (SocketException reset) {
      assertThat(reset).hasMessageContaining("reset");
    }
  }

  private static Socket accept(ServerSocket server) throws IOException {
    Socket socket = server.accept();
    socket.setSoTimeout((int) LIMIT.toMillis());
    return socket;
  }
}
