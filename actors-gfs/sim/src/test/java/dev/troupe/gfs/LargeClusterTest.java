package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.LargeCluster.Result;
import dev.troupe.gfs.LargeCluster.Size;
import dev.troupe.gfs.master.FileCheck;
import dev.troupe.gfs.master.chunks.ExpectedServers;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.OperatorMessage.Check;
import dev.troupe.gfs.protocol.OperatorMessage.Checked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What {@code ./troupe sim gfs --large} and {@code --figures} run, with fewer chunks. */
@Tag("slow")
class LargeClusterTest {

  @Test
  void aCheckGoesOnInTheMiddleOfAFile() {
    GfsSettings settings = GfsSettings.of(ConfigFactory.load());
    Servers none = new Servers(settings);
    Locations locations = new Locations(settings, none, new ExpectedServers(settings), 0);
    Turn turn = new Turn(new ModelLayout(10, 12_000).state(), Duration.ofHours(1).toNanos(), 0);
    List<FileHealth> found = new ArrayList<>();
    Checked last = new Checked(0, null, true, "", null);
    int begun = 0;
    while (last.more()) {
      Check ask = new Check(null, 1, "/data", last.after(), last.begun());
      last = (Checked) new FileCheck(turn, none, locations).answer(ask);
      found.addAll(last.step().unhealthy());
      begun += last.begun() == null ? 0 : 1;
    }

    assertThat(begun).isEqualTo(2);
    assertThat(found).extracting(FileHealth::path).hasSize(120).doesNotHaveDuplicates();
    assertThat(found).extracting(FileHealth::lost).containsOnly(100);
  }

  @Test
  void repairGetsFasterWithMoreServersAndNoneIsOverworked_6_2_5() {
    Result few = LargeCluster.run(new Size(10, 1_000), false, line -> {});
    Result many = LargeCluster.run(new Size(100, 10_000), false, line -> {});

    assertThat(few.copies()).isEqualTo(300).isEqualTo(many.copies());
    assertThat(many.repair().multipliedBy(5)).isLessThan(few.repair());
    assertThat(few.mostCopies()).isEqualTo(4).isEqualTo(many.mostCopies());
    assertThat(many.lostParts()).isPositive();
    assertThat(many.registration()).as("within start-wait").isLessThan(Duration.ofSeconds(6));
  }
}
