package dev.troupe.replicated;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.CartProjections;
import dev.troupe.journal.Diary;
import dev.troupe.journal.Note;
import dev.troupe.journal.SlicesContract;
import dev.troupe.journal.TroupeReadJournal;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a member, and on a node without one. */
@Tag("slow")
class RaftSlicesTest extends SlicesContract {
  private TestGroup shared;

  @BeforeAll
  void start(@TempDir Path dir) {
    String small =
        "troupe.replicated.read-journal { max-buffer-size = 3, refresh-interval = 10ms }";
    shared = new TestGroup(dir, 1, small).startMembers();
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

  @Override
  protected String readJournal() {
    return RaftReadJournal.IDENTIFIER;
  }

  @Test
  void projectionsResumeFromTheirOffsetsThroughKillsOfTheLeader(@TempDir Path dir)
      throws Exception {
    try (CartProjections carts = new CartProjections(readJournal());
        TestGroup group = new TestGroup(dir, 3, CartProjections.SETTINGS).startMembers()) {
      ActorSystem client = group.node(3);
      carts.write(client, 2);
      carts.start(client);
      carts.awaitAllWritten();
      carts.write(client, 2);
      int first = group.leader();
      group.kill(first); // under running projections
      carts.write(client, 2);
      carts.awaitAllWritten();
      carts.stop(client);

      group.node(first);
      carts.write(client, 2);
      int second = group.leader();
      carts.start(group.node(second));
      carts.write(client, 2);
      group.kill(second); // with its projections
      carts.write(client, 2);
      carts.start(group.node(group.leader()));
      carts.awaitAllWritten();
    }
  }

  @Test
  void slicesWaitForAMemberOfAnOlderVersionAndStatesDoNot(@TempDir Path dir) {
    try (TestGroup group = new TestGroup(dir, 3, "troupe.replicated.auto-start = off")) {
      startWithoutAnnouncing(group.node(2));
      Stream.of(0, 1).forEach(node -> ReplicatedGroup.get(group.node(node)));
      new Diary(group.node(0), "Cart|a").add("1");
      new Note(group.node(1), "state").write("a");
      ActorSystem impatient =
          ActorSystem.create("app", group.config(3, "troupe.replicated.operation-timeout = 4 s"));
      try {
        assertThatThrownBy(() -> carts(impatient)).hasMessageContaining("start or upgrade [n2]");
      } finally {
        impatient.terminate();
        await(impatient.getWhenTerminated());
      }

      group.kill(2);
      ReplicatedGroup.get(group.node(2));
      assertThat(carts(group.node(1))).containsExactly("1");
    }
  }

  private static void startWithoutAnnouncing(ActorSystem node) {
    var system = Adapter.toTyped(node);
    ReplicatedSettings settings = ReplicatedSettings.of(system);
    GroupSpec spec =
        new GroupSpec(settings.group(), "n2", settings.members(), false, RocksMachine::new, false);
    Raft.get(system).start(spec.withDiskMachine());
  }

  private List<Object> carts(ActorSystem node) {
    return await(
        PersistenceQuery.get(node)
            .getReadJournalFor(TroupeReadJournal.class, readJournal())
            .currentEventsBySlices("Cart", 0, 1023, Offset.noOffset())
            .map(envelope -> envelope.event())
            .runWith(Sink.<Object>seq(), node));
  }
}
