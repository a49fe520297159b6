package dev.troupe.company;

import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** One node of {@code up --with s3}, for the tests that only run jobs, each under its own paths. */
final class SharedNode implements AutoCloseable {
  static final Shared<SharedNode> INSTANCE = new Shared<>(SharedNode::new);

  /** The order of the classes that use it. It lives to the end, and is not free while idle. */
  static final int LAST = Integer.MAX_VALUE;

  final TestCluster cluster;

  private SharedNode() throws IOException {
    cluster = new TestCluster(Files.createTempDirectory("shared-node-"), 1);
    try {
      cluster.withRoles("store", "gfs", "mapreduce").executeUp("--with", "s3").expect(0);
    } catch (AssertionError failed) {
      cluster.close();
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    try (cluster) {
      cluster.down();
    }
    try (Stream<Path> files = Files.walk(cluster.data())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
