package dev.troupe.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.PetalMessage.Reply;
import dev.troupe.frangipani.petal.PetalMessage.Request;
import dev.troupe.frangipani.petal.PetalMessage.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What goes to several partitions at once takes one sync of each disk. */
class BundleTest extends Scene {
  BundleTest() {
    super(IntentsTest.MANY_PARTITIONS, usual -> usual);
  }

  /** The commits of each disk during some work, which has to write to so many partitions. */
  private List<Long> commitsOf(int partitions, Runnable work) {
    world.disks.values().forEach(disk -> disk.commits = 0);
    assertThat(messagesOf(work)).filteredOn(Write.class::isInstance).hasSize(partitions);
    return world.disks.values().stream().map(disk -> disk.commits).toList();
  }

  private void appendAfterASync() {
    append("w1", "/f", "synced");
    sync("w1");
    append("w1", "/f", " and more");
  }

  @Test
  void aRecordAndItsDataShareASync() {
    appendAfterASync();

    assertThat(commitsOf(2, () -> sync("w1"))).containsOnly(1L);
  }

  @Test
  void theBlocksOfARevokedLockShareASync() {
    on("w1", fs -> fs.mkdir("/d", 0755));
    for (int i = 0; i < 600; i++) {
      append("w1", "/d/" + i, "");
    }
    names("w2", "/d");
    for (int i = 0; i < 30; i++) {
      append("w1", "/d/new-" + i, "");
    }
    on("w1", FrangipaniClient::status);
    world.disks.values().forEach(disk -> disk.commits = 0);

    assertThat(messagesOf(() -> names("w2", "/d")))
        .filteredOn(Write.class::isInstance)
        .hasSizeGreaterThan(2);

    assertThat(world.disks.values())
        .as("the record, then the blocks")
        .allMatch(it -> it.commits == 2);
  }

  @Test
  void aPartIsWrittenAlthoughTheOtherNeverComes() {
    appendAfterASync();
    List<Reply> replies = new ArrayList<>();
    world.filter =
        (from, message) -> {
          if (message instanceof Reply reply) {
            replies.add(reply);
          }
          return !(message instanceof Request request
              && request.access() instanceof Write write
              && to(Layout.Region.DATA).test(write));
        };

    world.on("w1", FrangipaniClient::sync);
    sim.runFor(Duration.ofMillis(15));

    assertThat(replies).hasSize(1);
  }
}
