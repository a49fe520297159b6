package dev.troupe.replicated;

import static dev.troupe.replicated.TestGroup.WAIT;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.replicated.SingletonReply.Answered;
import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RaftSingletonTest {
  record Next(ActorRef<Long> replyTo) implements Serializable {}

  /** Knows nothing of Raft. */
  private static final class Tickets extends EventSourcedBehavior<Next, String, Long> {
    Tickets() {
      super(PersistenceId.ofUniqueId("tickets"));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Next, String, Long> commandHandler() {
      return (last, next) -> Effect().persist("drawn").thenReply(next.replyTo(), now -> now);
    }

    @Override
    public EventHandler<Long, String> eventHandler() {
      return (last, drawn) -> last + 1;
    }
  }

  @Test
  void aClientFollowsItToAnotherNode(@TempDir Path dir) {
    try (TestGroup group =
        new TestGroup(
                dir,
                3,
                "troupe.raft { election-timeout-min = 1500 ms, election-timeout-max = 2 s }")
            .startMembers()) {
      SingletonProxy<Next> tickets = RaftSingleton.proxy(group.node(3), "tickets");
      assertThat(await(tickets.ask(Next::new, Duration.ofMillis(300))))
          .isInstanceOf(SingletonReply.NobodyActive.class);

      Stream.of(0, 1, 2)
          .forEach(node -> RaftSingleton.start(group.node(node), "tickets", run -> new Tickets()));
      Answered<Long> first = (Answered<Long>) await(tickets.ask(Next::new, WAIT));
      group.kill(group.leader());
      group.leader();
      Answered<Long> second = (Answered<Long>) await(tickets.ask(Next::new, WAIT));

      assertThat(List.of(first.value(), second.value())).containsExactly(1L, 2L);
      assertThat(second.token()).isGreaterThan(first.token());
      ActorRef<Long> nobody = Adapter.toTyped(group.node(3)).ignoreRef();
      assertThat(await(tickets.ask(unused -> new Next(nobody), Duration.ofSeconds(2))))
          .isInstanceOf(SingletonReply.OutcomeUnknown.class);
    }
  }
}
