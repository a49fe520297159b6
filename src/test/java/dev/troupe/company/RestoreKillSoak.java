package dev.troupe.company;

import dev.troupe.company.KilledRestores.Moment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores of all services into three nodes are killed at twenty random moments. */
@Tag("soak")
@Tag("backup")
@Tag("cluster")
@Tag("processes")
class RestoreKillSoak {
  private static final int KILLS = Integer.getInteger("soak.restore.kills", 20);
  private static final int CLUSTERS = Integer.getInteger("soak.restore.clusters", 4);
  private static final long SEED = Long.getLong("soak.seed", new Random().nextLong());

  @Test
  void everyKilledRestoreIsKnownAndCanBeFinished(@TempDir Path folder) throws IOException {
    System.out.println("-Dsoak.seed=" + SEED);
    Random random = new Random(SEED);
    KilledRestores restores = new KilledRestores(folder, 3, 60);
    for (int cluster = 0; cluster < CLUSTERS; cluster++) {
      restores.intoNewCluster(
          "new" + cluster,
          Stream.generate(
                  () ->
                      new Moment(
                          random.nextInt(KilledRestores.BEFORE_STORE + 1), random.nextInt(600)))
              .limit(KILLS / CLUSTERS)
              .sorted(Comparator.comparingInt(Moment::services))
              .toArray(Moment[]::new));
    }
  }
}
