package dev.troupe.raft.lane;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.raft.RaftSettings;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.apache.pekko.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.Option;

/** With TLS on Artery, a lane has the same TLS. */
class LaneTlsTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(20));

  /** The mutant hunt runs this test from {@code sim/}, one folder further down. */
  private static final Path PEM =
      Path.of(Files.isDirectory(Path.of("../foundation")) ? ".." : "../..")
          .resolve("foundation/net/src/test/resources/dev/troupe/net/tls");

  private static final String NAME = "here";
  private static final Object MESSAGE = new Lanes.Where("a message of any kind");
  private static final int HANDSHAKE = 22;

  private record Node(ActorSystem<Void> system, Lanes lanes, TestProbe<Object> inbox) {
    String address() {
      return system.address().toString();
    }

    /** Looks for the other's lane at this port, whether or not Artery reaches it. */
    void call(String other, int port) {
      lanes.send(other, NAME, MESSAGE);
      ActorRefResolver.get(system)
          .resolveActorRef(address() + "/system/raft-connections")
          .tell(new Lanes.Here(other, "127.0.0.1", port));
    }
  }

  private final List<ActorSystem<?>> systems = new ArrayList<>();

  private Node start() {
    return start(ActorSystemSetup.empty());
  }

  private Node start(ActorSystemSetup setup) {
    Config config =
        ConfigFactory.parseString(
                """
                troupe.raft.lane.enabled = on
                pekko.loglevel = ERROR
                pekko.actor.provider = remote
                pekko.remote.artery {
                  transport = tls-tcp
                  canonical { hostname = "127.0.0.1", port = 0 }
                  ssl.ssl-engine-provider = %s
                  ssl.rotating-keys-engine {
                    key-file = "%2$s/rsa.key", cert-file = "%2$s/rsa.pem", ca-cert-file = "%2$s/ca.pem"
                  }
                }
                """
                    .formatted(RotatingKeysSSLEngineProvider.class.getName(), PEM))
            .withFallback(ConfigFactory.load());
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "tls", setup.and(BootstrapSetup.create(config)));
    systems.add(system);
    Lanes lanes = Lanes.of(system, RaftSettings.of(config).lane()).orElseThrow();
    Lanes.endWith(system);
    TestProbe<Object> inbox = TestProbe.create(system);
    lanes.register(NAME, inbox.getRef());
    return new Node(system, lanes, inbox);
  }

  @AfterEach
  void stopAll() throws Exception {
    systems.forEach(ActorSystem::terminate);
    for (ActorSystem<?> system : systems) {
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  @Test
  void nodesWithTheSameAuthorityHaveALane() {
    Node a = start();
    Node b = start();
    Await.asserted(LIMIT, () -> assertThat(a.lanes().send(b.address(), NAME, MESSAGE)).isTrue());
    b.inbox().expectMessage(LIMIT, MESSAGE);
  }

  @Test
  void aNodeBeginsItsCallWithTheHandshake() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      other.setSoTimeout((int) LIMIT.toMillis());
      Node a = start();
      Node b = start();
      b.system().terminate(); // so that it does not tell its real port
      b.system().getWhenTerminated().toCompletableFuture().join();
      a.call(b.address(), other.getLocalPort());
      try (Socket called = other.accept()) {
        called.setSoTimeout((int) LIMIT.toMillis());
        assertThat(called.getInputStream().read()).isEqualTo(HANDSHAKE);
      }
    }
  }

  @Test
  void aCallerWithoutTlsGetsNoLane() {
    Node a = start();
    try (DataLane plain = DataLane.open(a.system(), LaneSettings.client("plain"))) {
      Address door = new Address(a.address(), "127.0.0.1", a.lanes().port(), "/" + NAME);
      plain.send(door, new Lanes.Where("plain"));

      a.inbox().expectNoMessage(Duration.ofSeconds(1));
      assertThat(plain.isConnected(door)).isFalse();
    }
  }

  /** Pekko's own provider compares the certificates' names only after the handshake. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPeerThatTheProviderRefusesAfterTheHandshakeGetsNoLane(boolean callerRefuses) {
    List<Refusing> made = new ArrayList<>(); // Artery's, and then the lanes'
    Function<ExtendedActorSystem, SSLEngineProvider> provider =
        system -> {
          made.add(new Refusing(new RotatingKeysSSLEngineProvider(system), new AtomicInteger()));
          return made.get(made.size() - 1);
        };
    Node strict = start(ActorSystemSetup.create(SSLEngineProviderSetup.create(provider)));
    Node a = callerRefuses ? strict : start();
    Node b = callerRefuses ? start() : strict;
    // The second call shows that the first has ended without a lane.
    Await.success(
        LIMIT,
        () -> {
          a.call(b.address(), b.lanes().port());
          return assertThat(made.get(1).refusals().get()).isGreaterThan(1);
        });
    assertThat(a.lanes().isUp(b.address())).isFalse();
    b.inbox().expectNoMessage();
  }

  private record Refusing(SSLEngineProvider engines, AtomicInteger refusals)
      implements SSLEngineProvider {

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
      return engines.createServerSSLEngine(host, port);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
      return engines.createClientSSLEngine(host, port);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
      return verifyServerSession(host, session);
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
      refusals.incrementAndGet();
      return Option.apply(new SecurityException("not one of ours"));
    }
  }
}
