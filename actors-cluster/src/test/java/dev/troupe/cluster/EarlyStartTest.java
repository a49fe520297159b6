package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.real.RealCluster;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Timeout(120)
class EarlyStartTest {
  @Test
  void anApplicationWithOnlyTheReplicatedJournalGetsNoNode(@TempDir Path folder)
      throws TimeoutException {
    AtomicReference<String> members = new AtomicReference<>();
    try (RealCluster cluster =
        RealCluster.of(folder, "n1")
            .config("include \"troupe-replicated\"")
            .configOfNode(node -> ConfigFactory.parseString(members.get()))
            .prepare()) {
      members.set("troupe.replicated.members.n1 = \"%s\"".formatted(cluster.node("n1").address()));
      cluster.start("n1");
      assertThat(folder.resolve("n1/journal")).isNotEmptyDirectory();
      assertThat(folder.resolve("n1/node")).doesNotExist();
    }
  }
}
