package dev.troupe.zookeeper.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Response;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
  private static final Reply EVENT =
      new Reply(Reply.NOTIFICATION, 1, new Response.Event(EventType.CREATED, "/a"));

  private final EventBacklog.Room space = new EventBacklog.Room(1 << 20);

  private EventBacklog holding(int events) {
    EventBacklog backlog = new EventBacklog(space);
    for (int i = 0; i < events; i++) {
      backlog.add(EVENT);
    }
    return backlog;
  }

  @Test
  void aFullRoomEndsThoseThatFilledItAndHasRoomAgainWithoutThem() {
    EventBacklog stalled = holding(7_000);
    assertThat(stalled.isTooLong()).isFalse();
    EventBacklog slow = holding(7_000);
    EventBacklog healthy = holding(100);
    assertThat(stalled.isTooLong()).isTrue();
    assertThat(healthy.isTooLong()).isFalse();
    stalled.clear();
    assertThat(slow.isTooLong()).isFalse();
  }
}
