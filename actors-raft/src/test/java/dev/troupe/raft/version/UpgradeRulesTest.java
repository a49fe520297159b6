package dev.troupe.raft.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.version.Roster.Role;
import dev.troupe.raft.version.UpgradeRules.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradeRulesTest {
  private static final Standing FRESH = new Standing(7, 5, 5, 5, true, 7);
  private static final Standing EARLIER_FOLDER = new Standing(7, 5, 5, 5, false, 7);
  private static final Standing UPGRADED = new Standing(7, 5, 6, 6, false, 7);
  private static final Standing HOLDS = new Standing(6, 5, 6, 6, false, 7);
  private static final Standing RISEN = new Standing(7, 7, 7, 7, false, 7);
  private static final Standing OLDER = new Standing(6, 6, 6, 6, false, 0);
  private static final Standing OLDER_HELD = new Standing(5, 5, 5, 5, false, 0);

  private static Map<String, String> nodes(String... names) {
    return Stream.of(names).collect(Collectors.toMap(Function.identity(), Function.identity()));
  }

  private static View view(Role role, Map<String, Standing> heard) {
    Roster roster = new Roster(role, nodes("n2", "n3"), nodes("n2", "n3", "w1"));
    return new View(roster, heard, true);
  }

  @Test
  void aMajorityOfEmptyFoundersBeginsWithTheProgramsVersion() {
    assertThat(UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("n2", FRESH)))).isEqualTo(RISEN);
    assertThat(UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("w1", FRESH)))).isEqualTo(FRESH);
    assertThat(UpgradeRules.next(FRESH, view(Role.VOTER, Map.of("n2", FRESH)))).isEqualTo(FRESH);
  }

  @Test
  void anEmptyFolderBesideOlderDataFoundsNothing() {
    assertThat(UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("n2", FRESH, "n3", OLDER))))
        .isEqualTo(UPGRADED);
    assertThat(
            UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("n2", FRESH, "n3", EARLIER_FOLDER))))
        .isEqualTo(EARLIER_FOLDER);
  }

  @Test
  void theOlderProgramIsAddressedOnlyWhileTheClusterHasItsVersion() {
    Standing hasFloor = new Standing(7, 7, 7, 6, false, 7);
    Standing awaitsFloors = new Standing(7, 6, 6, 5, false, 7);
    assertThat(List.of(UPGRADED, HOLDS)).allMatch(it -> UpgradeRules.addressed(it) == 6);
    assertThat(List.of(FRESH, EARLIER_FOLDER, awaitsFloors, hasFloor, RISEN))
        .allMatch(it -> UpgradeRules.addressed(it) == 7);
  }

  @Test
  void anEarlierFolderEndsBesideAnOlderProgramThatHasNotRisen() {
    View seen = view(Role.VOTER, Map.of("n2", EARLIER_FOLDER, "n3", OLDER_HELD));
    Standing next = UpgradeRules.next(EARLIER_FOLDER, seen);
    assertThat(next).as("tells nothing that would override the hold").isEqualTo(EARLIER_FOLDER);
    assertThat(UpgradeRules.tooFarBehind(next, seen)).contains("n3");
  }

  @Test
  void anEarlierFolderGoesOnBesideThisProgramAndInAClusterThatHasRisen() {
    Standing olderOnEmptyFolder = new Standing(6, 5, 5, 5, true, 0);
    for (Map<String, Standing> heard :
        List.of(
            Map.of("n2", EARLIER_FOLDER),
            Map.of("n2", olderOnEmptyFolder),
            Map.of("n2", OLDER, "n3", OLDER_HELD))) {
      View seen = view(Role.VOTER, heard);
      assertThat(UpgradeRules.tooFarBehind(UpgradeRules.next(EARLIER_FOLDER, seen), seen))
          .isEmpty();
    }
  }

  @Test
  void aFounderMayHoldTheVersion() {
    Standing holds = new Standing(6, 5, 5, 5, true, 7);
    assertThat(UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("n2", holds))))
        .isEqualTo(new Standing(7, 6, 6, 6, false, 7));
  }

  @Test
  void aFollowerWhoseVotersAreGoneTakesAnyNodesWord() {
    assertThat(UpgradeRules.next(FRESH, view(Role.FOLLOWER, Map.of("w1", RISEN)))).isEqualTo(RISEN);
    assertThat(
            UpgradeRules.next(FRESH, view(Role.FOLLOWER, Map.of("w1", RISEN, "n2", UPGRADED)))
                .version())
        .isEqualTo(6);
  }

  @Test
  void aVoterWithAnEmptyFolderWhoseVotersAreGoneFollowsButDecidesNothing() {
    assertThat(UpgradeRules.next(FRESH, view(Role.FOUNDER, Map.of("w1", RISEN))))
        .isEqualTo(new Standing(7, 5, 7, 7, false, 7));
    Roster ofFile = new Roster(Role.FOUNDER, nodes("n2", "n3"), nodes("w1"));
    Standing ready = new Standing(7, 7, 6, 6, false, 7);
    assertThat(UpgradeRules.next(FRESH, new View(ofFile, Map.of("w1", ready), true)))
        .isEqualTo(UPGRADED);
  }

  @Test
  void onlyAVotersWordIsTaken() {
    assertThat(UpgradeRules.next(UPGRADED, view(Role.VOTER, Map.of("w1", RISEN))).floor())
        .isEqualTo(6);
    assertThat(UpgradeRules.next(FRESH, view(Role.FOLLOWER, Map.of("n2", RISEN)))).isEqualTo(RISEN);
  }

  @Test
  void aVoterThatIsSeenCountsThoughItIsNotAwaited() {
    Roster roster = new Roster(Role.VOTER, nodes("n2"), Map.of());
    assertThat(UpgradeRules.next(UPGRADED, new View(roster, Map.of("n2", OLDER), true)).floor())
        .isEqualTo(6);
    assertThat(UpgradeRules.next(UPGRADED, new View(roster, Map.of("n2", HOLDS), true)))
        .isEqualTo(new Standing(7, 6, 6, 6, false, 7));
    assertThat(UpgradeRules.next(UPGRADED, new View(roster, Map.of(), true))).isEqualTo(RISEN);
  }

  @Test
  void eachObstacleIsNamed() {
    assertThat(UpgradeRules.obstacles(view(Role.VOTER, Map.of("n2", HOLDS, "n3", OLDER))))
        .containsExactly("n2 holds it", "n3 runs an older Troupe", "w1 has not told its version");
  }

  /** From folders of the version before, and from earlier ones. */
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void noFeatureIsUsedWhileANodeCanGoBackAndAllRiseInTheEnd(int stored) {
    int risenEarly = 0;
    for (int seed = 0; seed < 80; seed++) {
      World world = new World(seed);
      world.all.forEach(node -> node.standing = new Standing(6, 5, stored, stored, false, 0));
      for (int step = 0; step < 1_000; step++) {
        world.step();
      }
      risenEarly += world.all.stream().anyMatch(node -> node.standing.version() == 7) ? 1 : 0;
      world.all.forEach(node -> node.start(7));
      for (int step = 0; step < 1_000; step++) {
        world.exchange();
      }
      assertThat(world.all).as("seed " + seed).allMatch(node -> node.standing.version() == 7);
    }
    assertThat(risenEarly).as("runs in which it rose amid the restarts").isGreaterThan(20);
  }

  private static final class Node {
    final String name;
    final Roster roster;
    final Map<String, Standing> heard = new TreeMap<>();
    Standing standing;
    boolean isOld = true;
    boolean hasOffered;

    Node(String name, Role role, String... awaited) {
      this.name = name;
      this.roster = Roster.of(name, role, nodes("n1", "n2", "n3"), nodes(awaited));
    }

    void start(int offered) {
      isOld = false;
      hasOffered |= offered == 7;
      heard.clear();
      standing = new Standing(offered, 5, standing.floor(), standing.version(), false, 7);
    }

    /** The old program does not open a folder whose floor has risen. */
    void goBack() {
      isOld = standing.floor() < 7;
    }
  }

  private record Letter(String from, Node to, Standing standing) {}

  /** Letters are late, lost and out of order. Only n1 knows of w1. */
  private static final class World {
    final List<Node> all =
        List.of(
            new Node("n1", Role.FOUNDER, "n2", "n3", "w1"),
            new Node("n2", Role.FOUNDER, "n1", "n3"),
            new Node("n3", Role.VOTER, "n1", "n2"),
            new Node("w1", Role.FOLLOWER));
    final List<Letter> letters = new ArrayList<>();
    final int seed;
    final Random random;

    World(int seed) {
      this.seed = seed;
      this.random = new Random(seed);
    }

    Node any() {
      return all.get(random.nextInt(all.size()));
    }

    void step() {
      switch (random.nextInt(100)) {
        case 0 -> any().goBack();
        case 1 -> any().start(6);
        case 2, 3, 4 -> any().start(7);
        default -> exchange();
      }
    }

    void exchange() {
      Node from = any();
      if (!from.isOld) {
        letters.add(new Letter(from.name, any(), from.standing));
      }
      if (letters.size() > 5) {
        Letter letter = letters.remove(random.nextInt(letters.size()));
        Node to = letter.to();
        if (!to.isOld && random.nextInt(10) > 0) {
          to.heard.put(letter.from(), letter.standing());
          to.standing = UpgradeRules.next(to.standing, new View(to.roster, to.heard, true));
          judge(to.standing);
        }
      }
    }

    void judge(Standing now) {
      if (now.floor() == 7 && !all.stream().allMatch(node -> node.hasOffered)) {
        throw new AssertionError("seed " + seed + ": a floor rose past a node that never agreed");
      }
      boolean votersStay = all.stream().limit(3).allMatch(node -> node.standing.floor() == 7);
      if (now.version() == 7 && !votersStay) {
        throw new AssertionError("seed " + seed + ": the version rose while a voter can go back");
      }
    }
  }
}
