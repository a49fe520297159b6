package dev.troupe.shards.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.kv.KvUsage;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VoterReportsTest {
  private static final Configuration TWO = Configuration.of(Map.of("n1", "a", "n2", "b"));

  private final VoterReports reports = new VoterReports();

  private static StoreReport report(String name, Map<String, Long> leads, long maxBytes) {
    return new StoreReport(
        name,
        name,
        TWO,
        leads,
        new StoreReport.Serving(maxBytes == 0 ? "is loading" : null),
        new KvUsage.Figures(10, 10, maxBytes, 0, 0, 0));
  }

  @Test
  void theLatestTermLeadsUntilItsVoterFallsSilent() {
    reports.add(report("n2", Map.of("kv", 6L), 100), 0);
    reports.add(report("n1", Map.of("kv", 5L), 100), 1);
    assertThat(reports.leader("kv").map(StoreReport::name)).contains("n2");
    assertThat(reports.problem(Stream.of("kv"))).isEmpty();
    assertThat(reports.problem(Stream.of("kv", "kv2")))
        .contains("no leader known of the group kv2");
    reports.forgetOld(VoterReports.FRESH_NANOS + 2);
    assertThat(reports.problem(Stream.of("kv"))).contains("no leader known: no voter answers");
  }

  @Test
  void aLeaderThatLoadsSaysSoUntilItsNextReport() {
    reports.add(report("n1", Map.of("kv", 1L), 0), 0);
    assertThat(reports.loading()).contains("is loading");
    reports.add(report("n1", Map.of("kv", 1L), 100), 1);
    assertThat(reports.loading()).isEmpty();
  }

  @Test
  void theMemberWithTheLeastRoomCountsAndARemovedOneDoesNot() {
    reports.add(report("n1", Map.of("kv", 1L), 100), 0);
    reports.add(report("n2", Map.of(), 50), 0);
    reports.add(report("n3", Map.of(), 5), 0);
    assertThat(reports.usage().map(KvUsage.Figures::maxBytes)).contains(50L);
  }
}
