package dev.troupe.frangipani.vfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.vfs.ParentTable.Link;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ParentTableTest {
  @Test
  void itAnswersAsAMapDoes() {
    Random random = new Random(1);
    long[] nodes = random.longs(700).toArray();
    ParentTable table = new ParentTable(1024);
    Map<Long, Link> expected = new HashMap<>();
    for (int step = 0; step < 50_000; step++) {
      long node = nodes[random.nextInt(nodes.length)];
      assertThat(table.get(node)).isEqualTo(expected.get(node));
      if (random.nextInt(4) == 0) {
        table.remove(node);
        expected.remove(node);
      } else {
        Link link = new Link(random.nextLong(Layout.INODES), random.nextLong(1L << 32), step);
        table.put(node, link);
        expected.put(node, link);
      }
    }
  }

  @Test
  void aFullTableKeepsItsSizeAndTheNewLink() {
    ParentTable table = new ParentTable(64);
    LongStream.rangeClosed(1, 500).forEach(node -> table.put(node, new Link(1, node, 1)));
    assertThat(table.get(500)).isEqualTo(new Link(1, 500, 1));
    assertThat(LongStream.rangeClosed(1, 500).filter(node -> table.get(node) != null)).hasSize(48);
  }

  @Test
  void aWorkingDirectoryKeepsItsParentThroughALargeWalk() {
    Parents parents = new Parents();
    parents.onLookup(3, 2, "work");
    LongStream.range(4, 200_000).forEach(node -> parents.onLookup(node, Vfs.ROOT, "walked"));
    assertThat(parents.lastKnown(3)).isEqualTo(2);
  }
}
