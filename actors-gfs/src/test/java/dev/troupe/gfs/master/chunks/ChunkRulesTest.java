package dev.troupe.gfs.master.chunks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.chunks.ReReplicationRules.Need;
import dev.troupe.gfs.protocol.ReplicaReport;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Where replicas go (§4.2), which chunks get more of them (§4.3), and what is garbage (§4.4). */
class ChunkRulesTest {

  private static final long CHUNK = 1 << 20;
  private static final long GIGABYTE = 1L << 30;

  private final Random random = new Random(7);

  private final ReplicaTable table = new ReplicaTable();

  private Server server(String node, String rack, long free, long used) {
    Server server = new Server(new Address(node, "", 0, "chunks"), 1, rack, table);
    server.freeBytes = free;
    server.usedBytes = used;
    return server;
  }

  private List<String> choose(List<Server> servers, int count) {
    return PlacementRules.choose(servers, Set.of(), count, CHUNK, random).stream()
        .map(Server::node)
        .toList();
  }

  @Test
  void replicasGoToSeveralRacksThoughOneIsEmptier() {
    List<Server> servers =
        List.of(
            server("a", "r1", 9 * GIGABYTE, GIGABYTE),
            server("b", "r1", 9 * GIGABYTE, GIGABYTE),
            server("c", "r2", 2 * GIGABYTE, 8 * GIGABYTE));
    assertThat(choose(servers, 2)).contains("c").hasSize(2);
    assertThat(choose(servers, 5)).containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void emptierDisksAreFilledFirst() {
    List<Server> servers =
        List.of(
            server("a", "r", 5 * GIGABYTE, 5 * GIGABYTE),
            server("b", "r", 8 * GIGABYTE, 2 * GIGABYTE),
            server("c", "r", 2 * GIGABYTE, 8 * GIGABYTE));
    assertThat(choose(servers, 2)).containsExactly("b", "a");
  }

  @Test
  void newChunksAreSpreadOverDisksThatAreAboutAsFull() {
    List<Server> servers = new ArrayList<>();
    for (String node : List.of("a", "b", "c", "d")) {
      servers.add(server(node, "r", 8 * GIGABYTE, 2 * GIGABYTE));
    }
    TreeMap<String, Integer> counts = new TreeMap<>();
    for (int i = 0; i < 40; i++) {
      for (Server chosen : PlacementRules.choose(servers, Set.of(), 2, CHUNK, random)) {
        chosen.placed++;
        counts.merge(chosen.node(), 1, Integer::sum);
      }
    }
    assertThat(counts.values()).containsOnly(20);
  }

  @Test
  void anEmptyNodeDoesNotGetAllNewChunks() {
    List<Server> servers =
        List.of(server("a", "r", GIGABYTE, GIGABYTE), server("new", "r", 2 * GIGABYTE, 0));
    for (int i = 0; i < 40; i++) {
      PlacementRules.choose(servers, Set.of(), 1, CHUNK, random).get(0).placed++;
    }
    assertThat(servers).extracting(server -> server.placed).containsExactly(15, 25);
  }

  @Test
  void nothingGoesToAFullDiskNorToANodeThatIsAboutToGo() {
    Server going = server("b", "r", GIGABYTE, 0);
    going.draining = true;
    assertThat(choose(List.of(server("a", "r", CHUNK - 1, 0), going), 2)).isEmpty();
  }

  @Test
  void theFewestCopiesComeFirstThenWhatIsWritten() {
    List<Need> urgentFirst =
        List.of(
            new Need(false, 1, false),
            new Need(false, 2, true),
            new Need(false, 2, false),
            new Need(true, 1, false),
            Need.TIDYING);
    assertThat(new TreeSet<>(urgentFirst)).containsExactlyElementsOf(urgentFirst);
  }

  @Test
  void aMasterThatHasJustBegunMissesOnlyWhatItKnowsToBeBad() {
    assertThat(ReReplicationRules.missing(3, 2, 2, true)).isZero();
    assertThat(ReReplicationRules.missing(3, 2, 2, false)).isEqualTo(1);
    assertThat(ReReplicationRules.missing(3, 3, 2, true)).isEqualTo(1);
    assertThat(ReReplicationRules.missing(3, 5, 3, false)).isZero();
  }

  @Test
  void aCopyTakesThePlaceOfABadOneOnlyWhereNobodyElseCanHaveIt() {
    Server good = server("a", "r", GIGABYTE, 0);
    Server bad = server("b", "r", GIGABYTE, 0);
    Server free = server("c", "r", GIGABYTE, 0);
    List<Server> holders = List.of(good, bad);
    List<Server> all = List.of(good, bad, free);
    assertThat(ReReplicationRules.joiners(CHUNK, List.of(good), holders, all, 1, 4, random))
        .containsExactly(free);
    assertThat(ReReplicationRules.joiners(CHUNK, List.of(good), holders, all, 2, 4, random))
        .containsExactly(free, bad);
  }

  @Test
  void aBadReplicaStaysUntilThereAreEnoughGoodOnes() {
    assertThat(GarbageRules.isSuperfluous(false, 2, 3)).isFalse();
    assertThat(GarbageRules.isSuperfluous(false, 3, 3)).isTrue();
    assertThat(GarbageRules.isSuperfluous(true, 3, 3)).isFalse();
  }

  @Test
  void garbageIsToldSomeTimesAndNotWhatHasComeBack() {
    Server server = server("a", "r", GIGABYTE, 0);
    ReplicaReport old = new ReplicaReport(5, 3, 10);
    server.keep(old);
    server.discard(5);
    assertThat(server.replicas()).isZero();
    assertThat(server.garbage()).containsExactly(old);
    assertThat(server.garbage()).containsExactly(old);
    assertThat(server.garbage()).containsExactly(old);
    assertThat(server.garbage()).isEmpty();
    server.keep(old);
    server.discard(5);
    server.keep(new ReplicaReport(5, 4, 10));
    assertThat(server.garbage()).isEmpty();
  }

  @Test
  void aBadSettingIsNamed() {
    for (List<String> bad :
        List.of(
            List.of("replication = 0", "troupe.gfs.replication"),
            List.of("chunk-size = 100", "troupe.gfs.chunk-size"),
            List.of("heartbeat = 30s", "troupe.gfs.heartbeat"),
            List.of("server-lease = 1s", "troupe.gfs.server-lease"),
            List.of("master.start-wait = 1s", "troupe.gfs.master.start-wait"),
            List.of("master.copies-at-once = -1", "troupe.gfs.master.copies-at-once"))) {
      var config =
          ConfigFactory.parseString("troupe.gfs." + bad.get(0)).withFallback(ConfigFactory.load());
      assertThat(catchThrowable(() -> GfsSettings.of(config)))
          .hasMessageContaining(bad.get(1))
          .hasMessageContaining("must be");
    }
  }
}
