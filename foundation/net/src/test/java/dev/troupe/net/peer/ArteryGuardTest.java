package dev.troupe.net.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.OtherAccount;
import dev.troupe.testing.OtherListener;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArteryGuardTest {
  private static final String HOST = "127.0.0.1";
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String LISTED = "troupe.allowed-accounts = [65534]";

  private final List<ActorSystem> systems = new ArrayList<>();

  @BeforeEach
  void needsRoot() {
    OtherAccount.assume();
  }

  @AfterEach
  void stop() {
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
  }

  private ActorSystem start(String settings) {
    String remoting =
        """

        pekko { actor.provider = remote, loglevel = ERROR }
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
        pekko.remote.artery.advanced.shutdown-flush-timeout = 10 ms
        """;
    ActorSystem system = ActorSystem.create("s", ConfigFactory.parseString(settings + remoting));
    systems.add(system);
    return system;
  }

  private static int portOf(ActorSystem system) {
    Address address = ((ExtendedActorSystem) system).provider().getDefaultAddress();
    return address.getPort().orElseThrow();
  }

  private static String guardianAt(int port) {
    return "pekko://s@%s:%d/user".formatted(HOST, port);
  }

  /** Artery's header, and the start of a frame: an admitted connection stays open after them. */
  @Test
  void anotherAccountIsTurnedAwayAndTheOwnOneStillGetsIn() throws Exception {
    ActorSystem guarded = start("");
    for (int i = 0; i < 3; i++) {
      assertThat(OtherAccount.exchange(HOST, portOf(guarded), "AKKA\1")).isEmpty();
    }
    assertThat(start("").actorSelection(guardianAt(portOf(guarded))).resolveOne(LIMIT))
        .succeedsWithin(LIMIT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void arterySendsToAnotherAccountOnlyIfThatIsListed(boolean listed) throws IOException {
    try (OtherListener other = new OtherListener(0)) {
      start(listed ? LISTED : "")
          .actorSelection(guardianAt(other.port()))
          .tell("secret", ActorRef.noSender());
      for (int connection = 0; connection < 2; connection++) {
        assertThat(other.nextClientSends()).isEqualTo(listed);
      }
    }
  }

  @Test
  void theApplicationsOwnSocketsAreLeftAlone() throws Exception {
    ActorSystem system = start("");
    ByteString word = ByteString.fromString("word");
    try (OtherListener other = new OtherListener(0)) {
      var unused =
          Source.single(word)
              .via(Tcp.get(system).outgoingConnection(HOST, other.port()))
              .runWith(Sink.ignore(), system);
      assertThat(other.nextClientSends()).isTrue();
    }
    Tcp.ServerBinding echo =
        Tcp.get(system)
            .bind(HOST, 0)
            .to(Sink.foreach(it -> it.handleWith(Flow.of(ByteString.class).take(1), system)))
            .run(system)
            .toCompletableFuture()
            .join();
    assertThat(OtherAccount.exchange(HOST, echo.localAddress().getPort(), "w")).isEqualTo("w");
  }
}
