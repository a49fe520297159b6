package dev.troupe.app.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.node.membership.UnfinishedChanges.Ending;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A leader that finds a learner in its log, and nobody who waits for it. */
class UnfinishedChangesTest {
  private final UnfinishedChanges changes = new UnfinishedChanges();
  private long second;

  private List<Ending> after(long seconds, String group, Duration silent) {
    var follower = new RaftStatus.Follower(0, 0, 0, silent.toNanos(), false);
    RaftStatus leader =
        new RaftStatus(
            group,
            "n1",
            RaftStatus.RoleName.LEADER,
            2,
            Optional.of("n1"),
            5,
            5,
            5,
            0,
            Configuration.of(Map.of("n1", "one"), Map.of("n4", "four")),
            new RaftStatus.OnDisk(5, 0, 0),
            new RaftStatus.Elections(1, 1),
            Optional.of(new RaftStatus.Leading(0, 0, 0, new TreeMap<>(Map.of("n4", follower)))));
    List<Ending> last = List.of();
    for (long i = 0; i < seconds; i++) {
      last = changes.check(List.of(leader), Duration.ofSeconds(++second).toNanos());
    }
    return last;
  }

  @Test
  void itFinishesTheAdditionOfOneThatAnswers() {
    assertThat(after(5, "kv", Duration.ZERO)).isEmpty();
    assertThat(after(1, "kv", Duration.ZERO)).containsExactly(new Ending("kv", "n4", "four", true));
  }

  @Test
  void itDropsOneThatIsSilentWithoutABreak() {
    Duration silent = Duration.ofMinutes(5);
    assertThat(after(15, "masters", silent)).isEmpty();
    assertThat(after(1, "masters", Duration.ZERO)).isEmpty();
    assertThat(after(20, "masters", silent)).isEmpty();
    assertThat(after(1, "masters", silent))
        .containsExactly(new Ending("masters", "n4", "four", false));
  }

  @Test
  void anApplicationsOwnGroupKeepsItsLearners() {
    assertThat(after(60, "own", Duration.ofMinutes(5))).isEmpty();
  }
}
