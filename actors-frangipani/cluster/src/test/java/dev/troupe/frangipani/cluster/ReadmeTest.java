package dev.troupe.frangipani.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs "Embed it" with the page's own configuration, on a cluster that no test kit has touched. */
@Timeout(180)
class ReadmeTest {
  private static final String APPLICATION =
      """
      pekko.remote.artery.canonical { hostname = 127.0.0.1, port = %s }
      pekko.cluster.seed-nodes = ["pekko://shop@127.0.0.1:%s"]
      pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
      """;

  private final List<ActorSystem<?>> members = new ArrayList<>();

  @TempDir Path folder;

  private static void example(ActorSystem<?> system) throws IOException {
    FrangipaniNode frangipani = FrangipaniNode.get(system);
    Path report = frangipani.files().getPath("/report.txt");
    Files.writeString(report, "for all members");
  }

  @Test
  void anotherMemberReadsTheReport() throws IOException {
    String page = Files.readString(Path.of("../../docs/systems/frangipani.md"));
    String lines = page.split("```hocon\n", 2)[1].split("```", 2)[0];
    int seed = FreePorts.find(1).get(0);
    for (int port : List.of(seed, 0)) {
      String own = lines.replace("/var/lib/shop", folder.resolve("at" + port).toString());
      var config = ConfigFactory.parseString(own + APPLICATION.formatted(port, seed));
      members.add(ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.load(config)));
    }
    FrangipaniNode other = FrangipaniNode.get(members.get(0));
    example(members.get(1));
    assertThat(Files.readString(other.files().getPath("/report.txt"))).isEqualTo("for all members");
  }

  @AfterEach
  void end() {
    members.forEach(ActorSystem::terminate);
    members.forEach(member -> member.getWhenTerminated().toCompletableFuture().join());
  }
}
