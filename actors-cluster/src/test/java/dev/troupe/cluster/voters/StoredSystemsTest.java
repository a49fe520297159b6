package dev.troupe.cluster.voters;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredSystemsTest {
  @Test
  void aRetirementWaitsForTheSystemsOfEarlierStarts(@TempDir Path data) throws IOException {
    Files.createDirectory(data.resolve("node"));
    Files.createDirectory(data.resolve("gfs"));
    new StoredSystems(data).note("store");

    List<String> stored = new StoredSystems(data).read();
    assertThat(StoredSystems.mayAnswer("w1", stored, Set.of("vm")).words())
        .contains("w1 has data of [gfs, store]");
    assertThat(StoredSystems.mayAnswer("w1", stored, Set.of("gfs", "store")))
        .isEqualTo(Handover.DONE);
  }
}
