package dev.troupe.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;

class FencedTest {

  @Test
  void aTokenBelowTheHighestOfItsSenderIsRefused() {
    LaneReceivers receivers = new LaneReceivers();
    TestInbox<Address> inbox = TestInbox.create();
    receivers.register("server", Address.class, inbox.getRef());
    for (int token : new int[] {5, 7, 5, 7}) {
      receivers.deliver("server", new Fenced("master", token, new Address("", "", token, "")));
    }
    receivers.deliver("server", new Fenced("another", 1, new Address("", "", 1, "")));
    assertThat(inbox.getAllReceived()).extracting(Address::port).containsExactly(5, 7, 7, 1);
  }
}
