package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cluster.QuorumSpace.Shortage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuorumSpaceTest {
  private static Optional<String> ofThree(String away, boolean capped, String... shortNodes) {
    List<Directory.Node> holders =
        Stream.of("n1", "n2", "n3")
            .map(name -> new Directory.Node(name, new TreeSet<>(), "", 0, !name.equals(away), null))
            .toList();
    Map<String, Shortage> shortages = new TreeMap<>();
    Stream.of(shortNodes).forEach(name -> shortages.put(name, new Shortage(name, "why", capped)));
    return QuorumSpace.decide(shortages, holders, 0, QuorumSpace::minority);
  }

  @Test
  void aShortNodeThatDoesNotSeeItsPeersYetRefusesNothing() {
    var alone = List.of(new Directory.Node("n3", new TreeSet<>(), "", 0, true, null));
    var shortages = Map.of("n3", new Shortage("n3", "why", false));
    assertThat(QuorumSpace.decide(shortages, alone, 3, QuorumSpace::minority)).isEmpty();
    assertThat(QuorumSpace.decide(shortages, alone, 1, QuorumSpace::minority)).isPresent();
  }

  @Test
  void growthStopsWhenTheQuorumNeedsAShortNode() {
    assertThat(ofThree("", false, "n2")).isEmpty();
    assertThat(ofThree("", false, "n2", "n3")).contains("no room on n2: why");
    assertThat(ofThree("n1", false, "n3")).contains("no room on n3: why");
  }

  @Test
  void oneCapIsEnoughButNotThatOfANodeWithoutCopies() {
    assertThat(ofThree("", true, "n2")).isPresent();
    assertThat(ofThree("", true, "worker")).isEmpty();
  }
}
