package dev.troupe.app.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.RaftStatus.RoleName;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipTest {

  private static final Configuration WITH = Configuration.of(Map.of("n1", "a", "n4", "b"));
  private static final Configuration WITHOUT = Configuration.of(Map.of("n1", "a"));

  @Test
  void whoWasAMemberAndIsNoneWasRemovedWhateverLeaderItRemembers() {
    Membership first = Membership.atStart(false);
    assertThat(first.problem(true)).isEmpty();
    assertThat(first.after("n4", Configuration.NONE)).isEqualTo(first); // it was silent
    Membership removed = first.after("n4", WITHOUT);
    assertThat(removed.problem(true).orElseThrow()).startsWith("removed");
    assertThat(removed.after("n4", WITHOUT)).isEqualTo(removed);
    assertThat(removed.after("n4", WITH).problem(true)).isEmpty(); // added again
  }

  @Test
  void whoJoinsIsNotTakenForRemovedWhileItGetsTheLog() {
    Membership joins = Membership.atStart(true);
    assertThat(joins.problem(false).orElseThrow()).contains("waits to be added");
    Membership catchesUp = joins.after("n4", WITHOUT);
    assertThat(catchesUp.problem(true)).isEmpty();
    assertThat(catchesUp.problem(false).orElseThrow()).contains("removed", "not added yet");
    assertThat(catchesUp.after("n4", WITH).after("n4", WITHOUT).problem(true)).isPresent();
  }

  @Test
  void aNodeThatJoinedKnowsOfItsRemovalAfterARestart(@TempDir Path data) {
    new StoredMembership("n4", data, true).update(WITHOUT);
    StoredMembership added = new StoredMembership("n4", data, true);
    assertThat(added.get()).isEqualTo(Membership.WAITING);
    added.update(WITH);
    StoredMembership restarted = new StoredMembership("n4", data, true);
    restarted.update(WITHOUT);
    assertThat(restarted.get()).isEqualTo(Membership.REMOVED);
  }

  @Test
  void aNodeOnANewDiskIsNotTakenForRemovedWhileItGetsTheLog(@TempDir Path data) {
    StoredMembership node = new StoredMembership("n4", data, false);
    node.update(status(RoleName.FOLLOWER, 0, WITH));
    node.update(status(RoleName.LEARNER, 1, WITH));
    node.update(status(RoleName.LEARNER, 5, WITHOUT));
    assertThat(node.get()).isEqualTo(Membership.MEMBER);
    node.update(status(RoleName.FOLLOWER, 9, WITH));
    node.update(status(RoleName.LEARNER, 10, WITHOUT));
    assertThat(node.get()).isEqualTo(Membership.REMOVED);
  }

  private static RaftStatus status(RoleName role, long index, Configuration members) {
    return new RaftStatus(
        "kv",
        "n4",
        role,
        1,
        Optional.of("n1"),
        index,
        index,
        index,
        0,
        members,
        new RaftStatus.OnDisk(0, 0, 0),
        new RaftStatus.Elections(0, 0),
        Optional.empty());
  }
}
