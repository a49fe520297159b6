package dev.troupe.company.guides;

import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.company.ProjectFiles;
import dev.troupe.tx.TxNode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the guide "A Pekko application", with Maven and the installed jars. */
@Tag("slow")
@Tag("raft")
@Tag("tx")
@Tag("processes")
class PekkoApplicationGuideTest {
  @Test
  void theSecondVersionOpensTheDataOfTheFirst(@TempDir Path folder)
      throws IOException, URISyntaxException {
    Path repository = Path.of(System.getProperty("localRepository", ""));
    Path tested = Path.of(TxNode.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    // Otherwise the guide's own build might take the jars of an earlier day.
    Terminal.needs(
        tested.startsWith(repository),
        "the installed jars: run `mvn install -Dquick`, and then this module alone");
    Terminal terminal = new Terminal(folder);
    terminal.export("MAVEN_OPTS", "-Dmaven.repo.local=" + repository);
    terminal.startJavaQuickly();
    Files.createSymbolicLink(
        terminal.start().resolve("examples"), ProjectFiles.ROOT.resolve("examples"));
    int port = Place.of(folder, Ports.freeBase(1), 1).cluster();

    terminal.paste(GuidePage.read("pekko-application.md").withPort(7371, port));
  }
}
