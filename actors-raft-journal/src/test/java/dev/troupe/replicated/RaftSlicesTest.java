package dev.troupe.replicated;

import dev.troupe.journal.CartProjections;
import dev.troupe.journal.SlicesContract;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorSystem;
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
}
