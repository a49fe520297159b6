package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.AttributeMessage.SetAttributes;
import dev.troupe.gfs.protocol.AttributeMessage.SetReplication;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The operations on names alone. */
class MasterAttributesTest {

  private static FileStatus stat(MasterWorld world, String path) {
    return ((GfsMessage.Status) world.ask(id -> new GfsMessage.Stat(client(), id, path))).file();
  }

  private static Refusal why(Answer answer) {
    return ((Refused) answer).why();
  }

  @Test
  void eachPartIsSetByItselfAndOutlivesTheMaster() {
    try (MasterWorld world = new MasterWorld(1, 3, "troupe.gfs.master.snapshot-events = 4")) {
      world.published("/a/f", 3);
      for (String path : List.of("/", "/a", "/a/f")) {
        world.ask(id -> new SetAttributes(client(), id, path, "zoë", "staff", null, 7, -1));
        world.ask(id -> new SetAttributes(client(), id, path, null, "ops", 0750, -1, 9));
      }
      world.crashAndRestart("master");
      for (String path : List.of("/", "/a", "/a/f")) {
        assertThat(stat(world, path).attributes())
            .isEqualTo(new FileAttributes("zoë", "ops", 0750, 9));
        assertThat(stat(world, path).modifiedMillis()).isEqualTo(7);
      }
    }
  }

  @Test
  void replicasFollowTheSettingBothWays() {
    try (MasterWorld world = new MasterWorld(2, 5)) {
      FileStatus file = world.published("/a/f", 2);
      long handle = world.place(file).handle();
      for (int wanted : List.of(4, 1)) {
        world.ask(id -> new SetReplication(client(), id, "/a/f", wanted));
        world.sim.runUntil(
            wanted + " replicas",
            () ->
                world.servers.values().stream()
                        .filter(one -> one.replicas.containsKey(handle))
                        .count()
                    == wanted,
            MasterWorld.LIMIT);
        Answer sum = world.ask(id -> new AttributeMessage.Summarize(client(), id, "/"));
        assertThat(((AttributeMessage.Summary) sum).content())
            .isEqualTo(new ContentSummary(1, 2, 100, 100L * wanted));
      }
    }
  }

  @Test
  void whatIsWrongIsRefused() {
    try (MasterWorld world = new MasterWorld(3, 3)) {
      world.published("/a/f", 3);
      long folder = stat(world, "/a").fileId();
      assertThat(why(world.ask(id -> new SetReplication(client(), id, "/a", 2))))
          .isEqualTo(Refusal.IS_A_FOLDER);
      assertThat(why(world.ask(id -> new SetReplication(client(), id, "/b", 2))))
          .isEqualTo(Refusal.NOT_FOUND);
      assertThat(why(world.ask(id -> new GfsMessage.Locate(client(), id, folder, 0, 1))))
          .isEqualTo(Refusal.IS_A_FOLDER);
      assertThat(
              List.of(
                  world.ask(id -> new SetReplication(client(), id, "/a/f", 0)),
                  world.ask(id -> new SetReplication(client(), id, "/a/f", 17)),
                  world.ask(
                      id -> new SetAttributes(client(), id, "/a", null, null, 010000, -1, -1)),
                  world.ask(
                      id ->
                          new SetAttributes(
                              client(), id, "/a", "x".repeat(256), null, null, -1, -1)),
                  world.ask(
                      id -> new SetAttributes(client(), id, "/a", null, "a\nb", null, -1, -1)),
                  world.ask(id -> new SetAttributes(client(), id, "/a", null, null, null, -2, -1))))
          .extracting(MasterAttributesTest::why)
          .containsOnly(Refusal.BAD_REQUEST);
    }
  }
}
