package dev.troupe.replicated;

import static dev.troupe.replicated.TestGroup.WAIT;
import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.Note;
import dev.troupe.journal.StateStoreContract;
import dev.troupe.replicated.protocol.GroupMessage;
import dev.troupe.replicated.protocol.GroupMessage.Claim;
import dev.troupe.replicated.protocol.GroupMessage.Events;
import dev.troupe.replicated.protocol.GroupMessage.ReadEvents;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.state.javadsl.GetObjectResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a member, and on a node without one. */
class RaftStateTest extends StateStoreContract {
  private TestGroup shared;

  @BeforeAll
  void start(@TempDir Path dir) {
    String small = "troupe.replicated { max-write-bytes = 256 KiB, part-bytes = 64 KiB }";
    shared = new TestGroup(dir, 1, SERIALIZERS + small).startMembers();
  }

  @AfterAll
  void stop() {
    shared.close();
  }

  @Override
  protected ActorSystem one() {
    return shared.node(0);
  }

  @Override
  protected ActorSystem other() {
    return shared.node(1);
  }

  @Test
  void theGroupKeepsTheLatestRevisionAlone() {
    new Note(one(), "k").write("1").write("2");
    new Note(other(), "k").write("3");
    ReadEvents all = new ReadEvents(new byte[] {(byte) 0xfc, 'k'}, 1, 9, 9, false);
    assertThat(await(ReplicatedGroup.get(one()).calls.expect(Events.class, all)).events())
        .map(GroupMessage.Event::sequence)
        .containsExactly(3L);
  }

  @Test
  void aStateOutlivesTheLeader(@TempDir Path dir) {
    try (TestGroup group = new TestGroup(dir, 3, "").startMembers()) {
      Note onClient = new Note(group.node(3), "a").write("before");
      group.kill(group.leader());
      onClient.write("after");
      assertThat(await(storeOf(group.node(group.leader())).getObject("a")))
          .isEqualTo(new GetObjectResult<>(Optional.of("after"), 2));
    }
  }

  @Test
  void aSingletonThatWasReplacedStoresNoState(@TempDir Path dir) {
    try (TestGroup group = new TestGroup(dir, 1, "")) {
      ActorSystem node = group.node(0);
      CompletableFuture<ActorRef<Long>> run = new CompletableFuture<>();
      CompletableFuture<CompletionStage<Done>> second = new CompletableFuture<>();
      RaftSingleton.<Long>start(
          node,
          "s",
          activation ->
              Behaviors.setup(
                  context -> {
                    run.complete(context.getSelf());
                    return Behaviors.receiveMessage(
                        term -> {
                          // In one message, so that the host cannot stop this run in between.
                          await(storeOf(node).upsertObject("s", 1, "own", ""));
                          await(replace(node, term));
                          second.complete(storeOf(node).upsertObject("s", 2, "stale", ""));
                          return Behaviors.same();
                        });
                  }));
      await(run).tell(Long.MAX_VALUE);
      assertThatThrownBy(() -> await(await(second)))
          .hasRootCauseInstanceOf(WriterFencedException.class);
      assertThat(new Note(node, "s").read()).isEqualTo("own");
    }
  }

  private static CompletionStage<GroupMessage> replace(ActorSystem node, long term) {
    return ReplicatedGroup.get(node).calls.ask(new Claim("s", "elsewhere", term, 1), WAIT);
  }
}
