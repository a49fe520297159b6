package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Fenced;
import dev.troupe.net.Network;
import dev.troupe.replicated.Activation;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class FencedRunTest {
  private final BlockingQueue<Object> onLane = new LinkedBlockingQueue<>();
  private final BlockingQueue<Runnable> unconfirmed = new LinkedBlockingQueue<>();

  private final class World implements Network, Activation {
    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      onLane.add(receiver);
      return numbered(0);
    }

    @Override
    public void unregister(String actor) {
      onLane.add(actor + " is gone");
    }

    @Override
    public void send(Address to, KryoMessage message) {
      onLane.add(message);
    }

    @Override
    public long token() {
      return 42;
    }

    @Override
    public void whenConfirmed(Runnable action) {
      unconfirmed.add(action);
    }
  }

  private static Address numbered(int number) {
    return new Address("", "", number, "");
  }

  private static Behavior<Address> echoOnce(Masters.Run run) {
    return Behaviors.setup(
        context -> {
          run.network().register("echo", Address.class, context.getSelf());
          return Behaviors.receiveMessage(
              request -> {
                run.network().send(request, request);
                return Behaviors.stopped();
              });
        });
  }

  @Test
  @org.junit.jupiter.api.Timeout(120)
  void onlyConfirmedRequestsArriveAndAnswersBearTheToken() throws InterruptedException {
    World world = new World();
    ActorSystem<Object> system =
        ActorSystem.create(FencedRun.create(world, "echo", world, FencedRunTest::echoOnce), "run");
    try {
      ActorRef<Object> registered = ((ActorRef<?>) onLane.take()).unsafeUpcast();
      registered.tell(numbered(1));
      registered.tell(numbered(2));
      unconfirmed.take();
      unconfirmed.take().run();

      assertThat(onLane.take()).isEqualTo(new Fenced("echo", 42, numbered(2)));
      assertThat(onLane.take()).isEqualTo("echo is gone");
    } finally {
      system.terminate();
    }
  }
}
