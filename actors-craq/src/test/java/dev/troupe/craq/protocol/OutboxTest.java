package dev.troupe.craq.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.craq.protocol.CraqMessage.AskVersion;
import dev.troupe.craq.protocol.CraqMessage.Batch;
import dev.troupe.craq.protocol.CraqMessage.Poll;
import dev.troupe.craq.protocol.CraqMessage.Reconfigured;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class OutboxTest {
  private static final Address THERE = new Address("n2", "", 0, "craq-0");

  private final List<KryoMessage> sent = new ArrayList<>();
  private final List<Integer> batches = new ArrayList<>();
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
      if (message instanceof Batch batch) {
        batches.add(batch.parts().size());
        batch.parts().forEach(part -> sent.add(part.message()));
      } else {
        sent.add(message);
      }
      duringSend.run();
    }
  }

  private static Poll poll(int serial) {
    return new Poll(1, serial, 0, /* carriesData= */ false, 0, 0, false);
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
  void batchesHaveABoundedSize() {
    IntStream.range(0, 300).forEach(serial -> outbox.send(THERE, poll(serial)));
    tasks.remove().run();

    assertThat(batches).containsExactly(256, 44);
  }

  @Test
  void writesWaitForTheEndOfASyncOrForATickAndReadsDoNot() {
    Runnable read = () -> outbox.send(THERE, new AskVersion(1, "n1", 1));
    for (Runnable release : List.<Runnable>of(outbox::onSyncEnded, outbox::onTick, read)) {
      sent.clear();
      outbox.onSyncBegun();
      outbox.send(THERE, poll(1));
      assertThat(tasks).isEmpty();

      release.run();
      tasks.remove().run();
      assertThat(sent).startsWith(poll(1));
    }
  }

  @Test
  void leasesBulkAndLocalMessagesDoNotWait() {
    outbox.send(THERE, new Reconfigured(Configuration.NONE));
    outbox.send(THERE, new Poll(1, 1, 0, /* carriesData= */ true, 0, 0, false));
    outbox.send(new Address("n1", "", 0, "craq-0"), poll(2));

    assertThat(sent).hasSize(3);
    assertThat(tasks).isEmpty();
  }
}
