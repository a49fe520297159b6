package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientBackoffTest {
  @Test
  void aSilentMasterIsAskedSeldomButLookedForAtEachWait() {
    try (GfsWorld world = new GfsWorld(1, 3, List.of("user"), "")) {
      new Audit(world, world.sim.node("user")).ask(user -> user.gfs().writeString("/file", "x"));
      List<Object> sent = new ArrayList<>();
      world.lose((to, message) -> sent.add(message) && message instanceof GfsMessage.MasterRequest);
      GfsWorld.on(world.sim.node("user"), user -> user.gfs().stat("/file"));
      world.sim.runFor(Duration.ofMillis(3_300));
      sent.clear();

      world.sim.runFor(Duration.ofMillis(16 * 200));

      assertThat(sent).filteredOn(GfsMessage.MasterRequest.class::isInstance).hasSize(4);
      assertThat(sent).filteredOn(GfsMessage.FindMaster.class::isInstance).hasSize(16);
    }
  }
}
