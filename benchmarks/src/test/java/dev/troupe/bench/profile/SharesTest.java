package dev.troupe.bench.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SharesTest {
  private static final String MAPPER =
      "[main tid=1];dev/troupe/mapreduce/task/MapRun.run;UserWordCount$Ones.map";
  private static final String SORTER = MAPPER + ";dev/troupe/mapreduce/task/sort/PairSorter.add";

  @Test
  void whatAMapperCallsOfTheEngineIsNotTheUsersCode() {
    assertThat(Part.of(MAPPER + ";Tokens.of;jbyte_disjoint_arraycopy")).isEqualTo(Part.USER);
    assertThat(Part.of(SORTER + ";java/util/Arrays.fill")).isEqualTo(Part.SORTING);
    assertThat(Part.of(SORTER + ";jbyte_disjoint_arraycopy")).isEqualTo(Part.COPIES);
    assertThat(Part.of(SORTER + ";write;ksys_write_[k];memcpy_[k]")).isEqualTo(Part.KERNEL);
    assertThat(Part.of(MAPPER + ";dev/troupe/mapreduce/task/Tally.add")).isEqualTo(Part.REST);
  }

  @Test
  void threadsOfTheJvmCountWhole() {
    assertThat(Part.of("[C2 CompilerThre tid=2];page_fault_[k]")).isEqualTo(Part.COMPILER);
    assertThat(Part.of("[VM Thread tid=3];memcpy")).isEqualTo(Part.COLLECTOR);
  }

  @Test
  void samplesOfAllJvmsAddUpWithoutThoseOfTheProfiler() {
    Shares shares = new Shares();
    shares.add("count", "one", List.of(MAPPER + " 5", "[Attach Listener tid=4];dump 90"));
    shares.add("count", "one", List.of(MAPPER + " 1", SORTER + ";ksys_write_[k] 2"));
    shares.add("count", "three", List.of(SORTER + " 7"));

    assertThat(shares.table().replaceAll(" {2,}", "|").lines())
        .containsExactly(
            "work|system|samples|user's code|kernel|sorting",
            "count|one|8|75 %|25 %|0 %",
            "count|three|7|0 %|0 %|100 %");
  }

  @Test
  void aProfileWithoutTheKernelSaysSo() {
    Shares shares = new Shares();
    shares.add("sort", "one", List.of(SORTER + ";write 3"));

    assertThat(shares.table()).contains("perf_event_paranoid");
  }
}
