package dev.troupe.app.node.formation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.formation.Sight.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The leader n1 was let in by n2, which was killed before n3 had heard of that. */
class InvitationsTest {
  private static final Incarnation N1 = new Incarnation("n1", 2);
  private static final Incarnation N2 = new Incarnation("n2", 2);
  private static final Incarnation N3 = new Incarnation("n3", 1);

  private final Formation leader = new Formation();
  private int now;

  @Test
  void aMemberThatKeepsTheLeaderOutIsInvitedFirstAndAwaited() {
    pass(10, beacon(N2, N2, N3), beacon(N3, N2, N3));
    assertThat(leader.invited()).isEmpty();
    pass(10, beacon(N2, N2, N3), beacon(N3, N2, N3));
    assertThat(leader.invited()).contains(N3);

    pass(90, beacon(N2, N2, N3));
    assertThat(leader.invited()).as("n2 is needed for the majority").contains(N3);
  }

  @Test
  void aMemberThatKnowsTheLeaderStays() {
    pass(90, beacon(N3, N1, N3));
    assertThat(leader.invited()).isEmpty();
  }

  private static Beacon beacon(Incarnation from, Incarnation... cluster) {
    return new Beacon(from, 0, new TreeSet<>(List.of(cluster)), Optional.empty());
  }

  private void pass(int seconds, Beacon... beacons) {
    SortedMap<String, Beacon> heard = new TreeMap<>();
    List.of(beacons).forEach(beacon -> heard.put(beacon.from().address(), beacon));
    SortedMap<Incarnation, Standing> members =
        new TreeMap<>(
            Map.of(N1, new Standing(Stage.WAITS, true), N3, new Standing(Stage.UP, true)));
    members.put(new Incarnation("n2", 1), new Standing(Stage.GOING, false));
    for (int end = now + seconds; now < end; now++) {
      var unused =
          leader.look(
              new Sight(
                  Duration.ofSeconds(now).toNanos(),
                  N1,
                  2,
                  members,
                  false,
                  heard,
                  new TreeSet<>(Set.of("n2", "n3")),
                  Set.of(),
                  Set.of(),
                  Set.of(),
                  List.of()));
    }
  }
}
