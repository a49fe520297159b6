package dev.troupe.app.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProblemsTest {
  private static String words(Statuses cluster) {
    return String.join("\n", Problems.of(cluster.view()));
  }

  @Test
  void aDeadVoterIsToldWithWhatIsLeftAndWhatToDo() {
    assertThat(words(new Statuses(1, 2, 3))).isEmpty();
    assertThat(words(new Statuses(1, 2, 3).silent(1)))
        .startsWith("n1 does not answer. One more failure stops writes. Start it again.")
        .contains("`troupe members replace n1 NEW-HOST`");
    assertThat(words(new Statuses(1, 2, 3, 4, 5).silent(1))).contains("until 2 more voters fail");
  }

  @Test
  void noReplacementIsAdvisedWithoutAMajority() {
    assertThat(words(new Statuses(1, 2, 3).silent(1, 2)))
        .contains("n1, n2 do not answer", "nothing can be written until one more is back")
        .doesNotContain("replace", "Nobody leads");
  }

  @Test
  void aNodeOutsideTheGroupIsToldOnceAndNotByItsServices() {
    Statuses cluster = new Statuses(2, 3, 4).formerly(1).with(1, 1, 2, 3).with(5);
    cluster.service(1, "store").put("ready", false).put("problem", "no leader known");
    assertThat(Problems.of(cluster.view()))
        .satisfiesExactly(
            old -> assertThat(old).startsWith("n1 was removed").contains("Stop it"),
            early -> assertThat(early).startsWith("n5 is no member"));
  }

  @Test
  void nodesWithOneComplaintShareASentence() {
    Statuses cluster = new Statuses(1, 2, 3);
    cluster.service(1, "gfs").put("damage", "the master is full; delete files");
    cluster.service(3, "gfs").put("damage", "the master is full; delete files");
    assertThat(words(cluster))
        .isEqualTo("On n1, n3, gfs is degraded: the master is full; delete files.");
  }
}
