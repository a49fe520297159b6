package dev.troupe.company;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("backup")
@Tag("cluster")
@Tag("processes")
class RestoreKillTest {
  @Test
  void aKilledRestoreIsKnownAfterARestartAndCanBeFinished(@TempDir Path folder) throws IOException {
    KilledRestores restores = new KilledRestores(folder, 1, 10);
    restores.intoNewCluster("new", new KilledRestores.Moment(KilledRestores.BEFORE_STORE, 0));
  }
}
