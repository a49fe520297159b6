package dev.troupe.frangipani.mount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.rescue.Program;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgramsTest {
  private static Optional<Program> named(String name, String uptime) {
    return Programs.of(
        7, "7 (" + name + ") S" + " -1".repeat(18) + " 1250 4096 0\n", uptime + " 9.99\n", 0);
  }

  @Test
  void theAgeIsRoundedUpWhateverTheName() {
    for (String name : new String[] {"sqlite3", "rsync", "a) 1 (\nb", "sync) S", ""}) {
      assertThat(named(name, "20.07")).contains(new Program(7, -7_580_000_000L));
    }
  }

  @Test
  void theCommandSyncAndUnknownCallersHearOfEveryLoss() {
    assertThat(named("sync", "20.07")).isEmpty();
    assertThat(named("sqlite3", "3.00")).isEmpty();
    assertThat(Programs.of(0)).isEmpty();
  }
}
