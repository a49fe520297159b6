package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.disk.Disk;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.node.http.Browser;
import dev.troupe.app.node.settings.InitTest;
import dev.troupe.app.place.Place;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A voter dies, shows on the page and is replaced; then another one gets a new disk. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("node")
@Tag("client")
@Tag("cluster")
@Tag("processes")
class ReplacementTest {
  @TempDir static Path data;
  @TempDir static Path here;
  private static NodesInThisJvm nodes;

  @BeforeAll
  static void start() throws Exception {
    NodesInThisJvm.configure(data, "troupe.node.roles = [store, gfs]");
    nodes = new NodesInThisJvm(data, 3, AllServices::start);
    nodes.remember();
    troupe(0, "gfs put " + Files.writeString(here.resolve("file"), "kept") + " /file");
    nodes.stop(0);
    Await.until(() -> nodes.anyLeader().isPresent());
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  private static String troupe(int status, String line) {
    return InitTest.run(status, line, "--data", data);
  }

  @Test
  @Order(1)
  void thePageSaysWhatStatusSays() throws IOException {
    Browser.require();
    String advice =
        troupe(3, "status")
            .lines()
            .filter(it -> it.startsWith("n1 does"))
            .findFirst()
            .orElseThrow();
    assertThat(advice).contains("One more failure stops writes", "members replace n1");
    try (Browser browser = new Browser(here.resolve("driver.log"))) {
      browser.resize(1400, 900);
      browser.open(nodes.places().get(1).page());
      browser.awaitText(advice.replace("`", ""));
      browser.screenshot(
          Files.createDirectories(Path.of("target", "page")).resolve("dead-voter-1400.png"));
    }
  }

  @Test
  @Order(2)
  void aDeadVoterIsReplaced() throws IOException {
    Place n4 = nodes.join();
    String command = "members replace n1 127.0.0.1:" + n4.cluster();
    assertThat(troupe(1, command.replace("n1", "n9"))).contains("n9 is none of the voters");
    assertThat(troupe(0, command))
        .containsSubsequence("n1 loses its vote", "n4 has replaced n1", "All 3 voters are there");
    assertThat(troupe(0, "gfs locations /file")).contains("n2", "n3", "n4").doesNotContain("n1");
    assertThat(troupe(0, command)).contains("n4 has replaced n1");
  }

  @Test
  @Order(3)
  void aNewDiskFollowsALeaderThatItsFileDoesNotName() throws Exception {
    troupe(0, "members transfer n4");
    Place n2 = nodes.places().get(1);
    nodes.stop(1);
    String settings = Files.readString(n2.configFile());
    assertThat(settings).doesNotContain("n4");
    Disk.deleteTree(n2.data());
    Files.createDirectories(n2.data());
    Files.writeString(n2.configFile(), settings);
    nodes.begin(1, n2);
    assertThat(troupe(0, "members replace n2 127.0.0.1")).contains("n2 has its votes and its data");
    assertThat(troupe(0, "gfs locations /file")).contains("n2", "n3", "n4");
  }
}
