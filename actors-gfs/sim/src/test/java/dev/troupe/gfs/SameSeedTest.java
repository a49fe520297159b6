package dev.troupe.gfs;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.process.JavaProcess;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same seed is the same run, message by message, wherever it is played. */
@Tag("slow")
@Tag("processes")
class SameSeedTest {

  private static final long SEED = 7;

  /** Prints what stands for a run. */
  static final class Player {
    public static void main(String[] args) {
      System.out.println(play());
    }
  }

  /** The report has the hash of all that has happened. */
  private static String play() {
    return new GfsSimulation("").run(SEED).toString();
  }

  @Test
  void aSeedIsTheSameRunInAnotherJvm(@TempDir Path folder) throws Exception {
    try (JavaProcess other =
        JavaProcess.of(Player.class)
            .jvmArgs("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
            .in(folder, "other")
            .start()) {
      String here = play();
      assertThat(play()).isEqualTo(here);
      other.awaitLine(here, dilated(Duration.ofMinutes(2)));
    }
  }
}
