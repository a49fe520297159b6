package dev.troupe.gfs.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.master.chunks.LeaseRules;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadWindowsTest {
  private static final int HALF = ReadWindows.BYTES / 2;

  private final ReadWindows windows = new ReadWindows();
  private final List<Integer> asked = new ArrayList<>();
  private final List<Integer> givenUp = new ArrayList<>();

  private void enter(String node, int... reads) {
    for (int read : reads) {
      windows.enter(node, HALF, () -> asked.add(read), () -> givenUp.add(read));
    }
  }

  @Test
  void readsBeyondANodesWindowWaitInTheirOrder() {
    enter("n1", 1, 2, 3, 4);
    enter("n2", 5);
    assertThat(asked).containsExactly(1, 2, 5);
    windows.leave("n1", HALF, true);
    assertThat(asked).containsExactly(1, 2, 5, 3);
    assertThat(givenUp).isEmpty();
  }

  @Test
  void allThatWaitForASilentNodeGoElsewhere() {
    enter("n1", 1, 2, 3, 4);
    windows.leave("n1", HALF, false);
    assertThat(givenUp).containsExactly(3, 4);
    enter("n1", 5);
    assertThat(asked).containsExactly(1, 2, 5);
  }

  @Test
  void aClientsLargeReadsOfAChunkStayWithOneReplicaAndClientsDiffer() {
    assertThat(IntStream.range(0, 9).map(drawn -> first("a", GfsLimits.PIECE, drawn)).distinct())
        .hasSize(1);
    assertThat(IntStream.range(0, 9).map(drawn -> first("a", 100, drawn)).distinct()).hasSize(3);
    assertThat(IntStream.range(0, 9).map(i -> first("c" + i, GfsLimits.PIECE, 0)).distinct())
        .hasSize(3);
  }

  @Test
  void aFreshChunkIsReadAtItsLastPrimaryUnlessItHasExtraReplicas() {
    for (long version = 1; version <= 3; version++) {
      ChunkPlace place = place(version, "n2", "n3", "n1");
      assertThat(askedFirstIfFresh(place))
          .containsExactly(LeaseRules.primary(place.handle(), version, place.replicas()));
    }
    assertThat(askedFirstIfFresh(place(1, "n1", "n2", "n3", "n4"))).hasSize(4);
  }

  @Test
  void schedulersLearnTheLastPrimary() {
    for (long version = 1; version <= 3; version++) {
      ChunkPlace place = place(version, "n2", "n3", "n1");
      assertThat(ReadRules.holdersPrimaryFirst(place))
          .containsExactlyInAnyOrder("n1", "n2", "n3")
          .startsWith(LeaseRules.primary(place.handle(), version, place.replicas()).node());
    }
    assertThat(ReadRules.holdersPrimaryFirst(place(1))).isEmpty();
  }

  private static List<Address> askedFirstIfFresh(ChunkPlace place) {
    return IntStream.range(0, 9)
        .mapToObj(i -> new Address("", "", 0, "c" + i))
        .map(
            client -> {
              int turn = ReadRules.firstReplica(client, place, true, GfsLimits.PIECE, 0);
              return Rules.nearestFirst(place.replicas(), client, turn).get(0);
            })
        .distinct()
        .toList();
  }

  private static ChunkPlace place(long version, String... nodes) {
    return new ChunkPlace(
        0,
        7,
        version,
        Stream.of(nodes).map(node -> new Address(node, node, 1, "server")).toList(),
        false,
        List.of(),
        null);
  }

  private static int first(String client, int bytes, int drawn) {
    return ReadRules.firstReplica(
            new Address("", "", 0, client), place(1, "n1", "n2", "n3"), false, bytes, drawn)
        % 3;
  }
}
