package dev.troupe.craq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.CraqMessage.Poll;
import dev.troupe.craq.CraqMessage.Reconfigured;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class OutboxTest {
  private static final Address THERE = new Address("n2", "", 0, "craq-0");

  private final List<KryoMessage> sent = new ArrayList<>();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Outbox outbox = new Outbox(new Recording(), "n1", tasks::add, Runnable::run);
  private Runnable duringSend = () -> {};

  private final class Recording implements Network {
    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void unregister(String actor) {}

    @Override
    public void send(Address to, KryoMessage message) {
      sent.add(message);
      duringSend.run();
    }
  }

  private static Poll poll(int serial) {
    return new Poll(1, serial, 0, /* carriesData= */ false);
  }

  @Test
  void messagesLeaveTogetherAndInOrder() {
    outbox.send(THERE, poll(1));
    outbox.send(THERE, poll(2));
    assertThat(sent).isEmpty();

    tasks.remove().run();
    assertThat(sent).containsExactly(poll(1), poll(2));
    assertThat(tasks).isEmpty();
  }

  @Test
  void aMessageThatComesDuringAFlushGetsTheNextOne() {
    outbox.send(THERE, poll(1));
    duringSend = () -> outbox.send(THERE, poll(2));
    tasks.remove().run();
    duringSend = () -> {};

    tasks.remove().run();
    assertThat(sent).containsExactly(poll(1), poll(2));
    assertThat(tasks).isEmpty();
  }

  @Test
  void leasesBulkAndLocalMessagesDoNotWait() {
    outbox.send(THERE, new Reconfigured(Configuration.NONE));
    outbox.send(THERE, new Poll(1, 1, 0, /* carriesData= */ true));
    outbox.send(new Address("n1", "", 0, "craq-0"), poll(2));

    assertThat(sent).hasSize(3);
    assertThat(tasks).isEmpty();
  }
}
