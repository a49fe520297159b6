package dev.troupe.journal.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All sizes are in mebibytes. */
class BudgetRulesTest {
  private static final Config DEFAULTS = ConfigFactory.defaultReference();
  private static final Usage JOURNAL = new Usage("journal", Priority.JOURNAL, 0, 0);

  private static Usage store(long used) {
    return new Usage("store", Priority.LOGGED, 0, used << 20);
  }

  private static Usage data(String system, long keptFree, long used) {
    return new Usage(system, Priority.DATA, keptFree << 20, used << 20);
  }

  private static Usage jobs(long used) {
    return new Usage("mapreduce", Priority.SCRATCH, 0, used << 20);
  }

  private static List<Integer> floors(Usage... all) {
    BudgetRules rules = new BudgetRules(BudgetSettings.of(DEFAULTS), List.of(all));
    return rules.all().stream().map(own -> (int) (rules.floor(own) >> 20)).toList();
  }

  @Test
  void journalsComeFirstThenDataThenScratch() {
    assertThat(floors(JOURNAL, store(0), data("gfs", 512, 0), jobs(0)))
        .containsExactly(128, 192, 512, 640);
  }

  @Test
  void noSettingTakesTheJournalsRoom() {
    assertThat(floors(JOURNAL, data("gfs", 0, 0), jobs(0))).containsExactly(128, 192, 240);
  }

  @Test
  void allLeaveRoomForTheNextSnapshot() {
    assertThat(floors(JOURNAL, store(100), data("gfs", 512, 0), jobs(0)))
        .containsExactly(128, 292, 612, 740);
  }

  @Test
  void aFullCacheLeavesRoomForFiles() {
    assertThat(floors(data("craq", 512, 9000), data("gfs", 512, 40), jobs(0)))
        .containsExactly(1024, 522, 1152);
  }

  @Test
  void scratchStopsBeforeTheLargestSystem() {
    assertThat(floors(data("craq", 512, 0), data("gfs", 512, 9000), jobs(300)))
        .containsExactly(512, 1024, 1152);
  }

  @Test
  void aSystemHasItsOwnDiskToItself() {
    assertThat(floors(data("gfs", 16, 9000))).containsExactly(16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "plenty", "[]", "99999999 EiB"})
  void aBadCapIsNamed(String cap) {
    Config config =
        ConfigFactory.parseString("troupe.disk.max-bytes.gfs = " + cap).withFallback(DEFAULTS);
    assertThatThrownBy(() -> BudgetSettings.of(config))
        .hasMessageContaining("troupe.disk.max-bytes.gfs");
  }
}
