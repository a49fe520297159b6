package dev.troupe.testkit.sim;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundTripsTest {

  @Test
  void aCallMayNotRiseAboveItsRow_andNoRowGoesUncounted(@TempDir Path folder) throws IOException {
    try (Sim sim = Sim.seeded(1)) {
      sim.node("a", world -> Behaviors.empty());
      RoundTrips trips = new RoundTrips(sim, "echo");
      trips.countAtPort(
          "ask", number -> sim.runFor(RoundTrips.TIME.multipliedBy(number == 7 ? 2 : 1)));
      Path page = folder.resolve("page.md");

      trips.check(Files.writeString(page, "| echo | ask | 3 |\n| other | ask | 1 |\n"));
      Files.writeString(page, "| echo | ask | 2.5 |\n");
      assertThatThrownBy(() -> trips.check(page)).hasMessageContaining("{ask=3.0}");
      Files.writeString(page, "| echo | ask | 3 |\n| echo | tell | 1 |\n");
      assertThatThrownBy(() -> trips.check(page)).hasMessageContaining("tell");
    }
  }
}
