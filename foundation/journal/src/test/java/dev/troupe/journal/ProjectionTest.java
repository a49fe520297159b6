package dev.troupe.journal;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProjectionTest {
  @Test
  void projectionsResumeFromTheirOffsetsAfterAStopAndACrash(@TempDir Path dir) throws Exception {
    try (CartProjections carts = new CartProjections(TroupeReadJournal.IDENTIFIER)) {
      try (TestNode node = new TestNode(dir, Disk.real(), CartProjections.SETTINGS)) {
        carts.write(node.system, 3);
        carts.start(node.system);
        carts.write(node.system, 3);
        carts.awaitAllWritten();
        carts.stop(node.system);
        carts.write(node.system, 3);
        carts.start(node.system);
        carts.write(node.system, 3);
        node.crash();
      }
      try (TestNode node = new TestNode(dir, Disk.real(), CartProjections.SETTINGS)) {
        carts.write(node.system, 3);
        carts.start(node.system);
        carts.awaitAllWritten();
      }
    }
  }
}
