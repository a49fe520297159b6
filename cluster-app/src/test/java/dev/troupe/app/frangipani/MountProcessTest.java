package dev.troupe.app.frangipani;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.NameBytes;
import org.junit.jupiter.api.Test;

class MountProcessTest {
  @Test
  void theLogSpellsOutANameThatIsNotUtf8() {
    String path = NameBytes.decode(new byte[] {'/', (byte) 0xE9});
    assertThat(MountProcess.logLine(path + ": lost")).endsWith(" /\\udce9: lost");
  }
}
