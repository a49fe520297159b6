package dev.troupe.raft.rules;

import static dev.troupe.raft.log.Entry.NO_GROUP_ID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.rules.GroupIdRules.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupIdRulesTest {
  private static final RaftMessage REQUEST =
      new RaftMessage.RequestVote("n2", 1, 1, 1, true, false);
  private static final RaftMessage REPLY = new RaftMessage.VoteReply("n2", 1, true, true);

  private final RaftState state = new RaftState();

  private void beginLogWith(long id) {
    Entry first = Entry.configuration(1, 0, Configuration.NONE).withGroupId(id);
    state.apply(new RaftEvent.EntriesAppended(0, List.of(first)));
  }

  private Verdict hears(long id, RaftMessage message) {
    return GroupIdRules.onMessage(state, id, message);
  }

  @Test
  void aMemberWithoutALogIsBoundToNoId() {
    state.apply(new RaftEvent.GroupIdLearnt(7));
    assertThat(hears(8, REQUEST)).isEqualTo(Verdict.ADOPT);
    assertThat(hears(NO_GROUP_ID, REQUEST)).isEqualTo(Verdict.ADOPT);
    assertThat(hears(8, REPLY)).isEqualTo(Verdict.TAKE);
  }

  @Test
  void aCommittedIdHoldsAlsoAfterASavedState() {
    beginLogWith(7);
    state.apply(new RaftEvent.GroupIdLearnt(7));
    assertThat(RaftState.restore(state.saved()).groupId()).isEqualTo(7);
    assertThat(hears(7, REQUEST)).isEqualTo(Verdict.TAKE);
    assertThat(hears(8, REPLY)).isEqualTo(Verdict.FOREIGN);
    assertThat(hears(NO_GROUP_ID, REQUEST)).isEqualTo(Verdict.TELL);
    assertThat(hears(NO_GROUP_ID, new RaftMessage.GroupIs("n2", true))).isEqualTo(Verdict.FOREIGN);
  }

  @Test
  void aLogWhoseIdWasNeverCommittedGivesWay() {
    beginLogWith(7);
    assertThat(hears(7, REQUEST)).isEqualTo(Verdict.ADOPT);
    assertThat(hears(8, REQUEST)).isEqualTo(Verdict.START_OVER);
  }

  @Test
  void aLogFromBeforeIdsBelongsToNoGroupThatWasFoundedWithOne() {
    beginLogWith(NO_GROUP_ID);
    assertThat(hears(7, REQUEST)).isEqualTo(Verdict.FOREIGN);
    assertThat(hears(-7, REQUEST)).isEqualTo(Verdict.UNPROVEN);
  }
}
