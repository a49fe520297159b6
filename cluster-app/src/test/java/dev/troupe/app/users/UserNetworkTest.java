package dev.troupe.app.users;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.app.users.UserProtocol.Inquire;
import dev.troupe.app.users.UserProtocol.NoGroup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UserNetworkTest {
  private static final String REMOTING =
      """
      pekko.actor.provider = remote
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      """;

  private final ActorSystem<Void> upgraded = system();
  private final ActorSystem<Void> earlier = system();

  private static ActorSystem<Void> system() {
    return ActorSystem.create(Behaviors.empty(), "troupe", ConfigFactory.parseString(REMOTING));
  }

  @AfterEach
  void stop() {
    upgraded.terminate();
    earlier.terminate();
  }

  @Test
  @Tag("slow")
  void aNodeOfAnEarlierReleaseMeansThatThereAreNoUsers() throws Exception {
    CompletableFuture<Object> answer = new CompletableFuture<>();
    Behavior<Object> asker =
        Behaviors.receiveMessage(
            message -> {
              answer.complete(message);
              return Behaviors.same();
            });
    upgraded.systemActorOf(asker, UserNetwork.ACTOR, Props.empty());
    earlier.systemActorOf(Behaviors.empty(), "raft-watcher", Props.empty());

    String there = earlier.address().toString();
    new UserNetwork(upgraded).send(there, new Inquire(upgraded.address().toString(), 7));
    assertThat(answer.get(30, TimeUnit.SECONDS)).isEqualTo(new NoGroup(there, 7, true));
  }
}
