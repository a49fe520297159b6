package dev.troupe.company.guides;

import dev.troupe.app.place.Place;
import dev.troupe.company.ProjectFiles;
import dev.troupe.company.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide "Sessions and a job queue through a machine's death". */
@Tag("slow")
@Tag("store")
@Tag("client")
@Tag("processes")
class WebApplicationGuideTest {
  private static final int PAGES_BASE_PORT = 7400;
  private static final Pattern ANY_NODE = Pattern.compile("^n[123](?= started)");

  @Test
  void noSessionAndNoOrderIsLost(@TempDir Path folder) throws IOException {
    Path app = ProjectFiles.ROOT.resolve("cluster-app");
    Terminal.needs(Files.exists(app.resolve("target/troupe/lib")), "the jars of `mvn package`");
    Terminal.needs(Terminal.succeeds("command -v curl"), "curl: scripts/install-test-tools");
    Terminal terminal = new Terminal(folder);
    terminal.startJavaQuickly();
    Files.createSymbolicLink(terminal.start().resolve("cluster-app"), app);

    // The web server takes a port of a fourth node, which never starts.
    try (TestCluster cluster = new TestCluster(terminal.home().resolve("shop/data"), 4)) {
      Place spare = cluster.place(4);
      GuidePage page = GuidePage.read("web-application.md").withPort(8080, spare.http());
      for (int sentinel : new int[] {17414, 17424, 17434}) {
        page = page.withPort(sentinel, sentinel - PAGES_BASE_PORT + cluster.basePort());
      }
      terminal.installTroupe(cluster.basePort());

      terminal.paste(page, ANY_NODE);
    }
  }
}
