package dev.troupe.raft.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.log.StorageIds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StorageRulesTest {

  private static final Configuration THREE =
      Configuration.of(Map.of("n1", "a1", "n2", "a2", "n3", "a3"));

  private final RaftState state = new RaftState();

  private void append(long after, Configuration configuration) {
    state.apply(
        new RaftEvent.EntriesAppended(after, List.of(Entry.configuration(1, 0, configuration))));
  }

  @Test
  void theOldStorageIsGivenUpBeforeTheNewOneCounts() {
    append(0, THREE);
    append(1, StorageRules.admit(state, Map.of("n3", 7L)));
    assertThat(state.knows("n3", StorageIds.ORIGINAL)).isFalse();
    assertThat(state.knows("n3", 7)).isFalse();
    append(2, StorageRules.admit(state, Map.of("n3", 7L)));
    assertThat(state.knows("n3", 7)).isTrue();
    assertThat(state.knows("n3", StorageIds.ORIGINAL)).as("the old disk, put back").isFalse();
    assertThat(state.knows("n2", StorageIds.ORIGINAL)).isTrue();
    assertThat(state.configuration()).isEqualTo(THREE);
  }

  @Test
  void aChangeOfMembersTakesInNoStorageOfAVoter() {
    append(0, THREE);
    Configuration next = Configuration.of(Map.of("n1", "a1", "n2", "a2", "n3", "b3", "n4", "a4"));
    assertThat(StorageRules.change(state, next, voter -> 9).voters().values())
        .containsExactly("a1", "a2", "b3", "a4#9");
  }

  @Test
  void aStorageIsBlankUntilItHasVoted() {
    state.apply(new RaftEvent.TermAdvanced(1));
    assertThat(state.isBlank()).isTrue();
    state.apply(new RaftEvent.VoteCast(1, "n2"));
    state.apply(new RaftEvent.TermAdvanced(2));
    assertThat(state.isBlank()).isFalse();
  }
}
