package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.version.ClusterVersion;
import dev.troupe.testing.Await;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of 0.5 that is in no directory, played by a system with that release's Raft actors. */
@Tag("slow")
@Tag("cluster")
class OlderMemberTest {
  @TempDir Path folder;

  @Test
  void itIsDownedAfterTheRiseAndAMemberWithoutTroupeStays() {
    try (Application shop = new Application(folder)) {
      shop.start('A', "A");
      Await.until(
          () -> ClusterVersion.get(shop.system('A')).current() == ClusterVersion.OF_PROGRAM);
      shop.startPlain('B', "A");
      shop.startPlain('C', "A");
      shop.system('B').systemActorOf(Behaviors.ignore(), "raft-heartbeats", Props.empty());

      Await.asserted(
          Application.LIMIT,
          () ->
              assertThat(Cluster.get(shop.system('A')).state().getMembers())
                  .filteredOn(member -> member.status().equals(MemberStatus.up()))
                  .map(member -> member.address().getPort().orElseThrow())
                  .containsExactlyInAnyOrder(shop.port('A'), shop.port('C')));
    }
  }
}
