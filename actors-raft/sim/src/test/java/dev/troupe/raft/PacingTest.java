package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.log.Entry;
import dev.troupe.raft.protocol.AdminMessage;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftMessage.AppendEntries;
import dev.troupe.raft.protocol.RaftMessage.ReadIndex;
import dev.troupe.raft.protocol.RaftMessage.ReadIndexReply;
import dev.troupe.raft.protocol.RaftMessage.RequestVote;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A thrifty group saves messages, and no write, read or election waits long for that. */
class PacingTest {

  private static final Duration PERIOD = Duration.ofMillis(100);
  private static final Duration SOON = Duration.ofMillis(20);
  private static final List<Entry> TWO_ENTRIES = List.of(Entry.tick(1, 1), Entry.tick(1, 2));

  private final PlayedGroup group =
      PlayedGroup.thrifty(
          """
          troupe.raft {
            heartbeat-interval = 1 s
            election-timeout-min = 3 s
            election-timeout-max = 6 s
            snapshot { log-bytes = 8 KiB, keep-bytes = 1 KiB }
          }
          """);

  @AfterEach
  void stop() {
    group.close();
  }

  /** Ends in the first period, with n3 as the spare follower. */
  private long leadBusily() {
    long term = group.letLead();
    group.follow();
    write(Duration.ofSeconds(3));
    group.sim.runFor(PERIOD.multipliedBy(3));
    group.followedBy("n2");
    write(SOON);
    group.follow();
    group.forget();
    return term;
  }

  private void write(Duration limit) {
    ClientWorld.Asked call = group.submit(Call.Kind.WRITE, "k=1");
    group.sim.runUntil("the write is answered", () -> !call.ends.isEmpty(), limit);
  }

  private List<AppendEntries> sentTo(String follower) {
    return group.received(follower, AppendEntries.class);
  }

  @Test
  void aSpareFollowerGetsManyEntriesInOneMessageAndAllLearnOfTheLastCommit() {
    leadBusily();
    for (int i = 0; i < 4; i++) {
      write(SOON);
    }
    assertThat(sentTo("n2")).hasSize(4);
    assertThat(sentTo("n3")).isEmpty();

    group.sim.runFor(PERIOD.multipliedBy(2));

    assertThat(sentTo("n3")).extracting(sent -> sent.entries().size()).containsExactly(4);
    assertThat(sentTo("n3").get(0).leaderCommit()).isEqualTo(group.state().log().lastIndex());
    assertThat(sentTo("n2"))
        .anyMatch(sent -> sent.leaderCommit() == group.state().log().lastIndex());
  }

  @Test
  void aFollowerThatStallsHoldsUpWritesForOnePeriod() {
    leadBusily();
    group.followedBy("n3");
    write(PERIOD.plus(SOON));
    write(SOON);
  }

  @Test
  void aSpareFollowerThatReadsGetsItsEntriesAtOnce() {
    long term = leadBusily();
    write(SOON);

    long index = group.ask("n3", new ReadIndex("n3", term, 7), ReadIndexReply.class).index();

    assertThat(sentTo("n3"))
        .anyMatch(sent -> sent.lastIndex() == index && sent.leaderCommit() == index);
  }

  @Test
  void aFollowerStandsInPlaceOfOneThatLagsButOnlyIfTheLeaderIsSilent() {
    group.send("n2", new AppendEntries("n2", 1, 0, 0, TWO_ENTRIES, 0, 0));
    RequestVote lagging = new RequestVote("n3", 2, 1, 1, true, false);
    group.sim.runFor(SOON);
    group.send("n3", lagging);
    group.sim.runFor(Duration.ofSeconds(2));
    group.send("n2", new AppendEntries("n2", 1, 2, 1, List.of(), 0, 0));
    group.sim.runFor(Duration.ofSeconds(3));
    group.send("n3", new RequestVote("n3", 2, 0, 0, true, false)); // it has missed the term
    group.sim.runFor(SOON);
    assertThat(group.received("n3", RequestVote.class)).isEmpty();

    group.send("n3", lagging);
    group.sim.runFor(SOON);

    assertThat(group.received("n3", RequestVote.class)).hasSize(1);
  }

  @Test
  void aRequestJustBeforeTheLeastTimeoutCountsWhenThatIsOver() {
    group.send("n2", new AppendEntries("n2", 1, 0, 0, TWO_ENTRIES, 0, 0));
    group.sim.runFor(Duration.ofSeconds(3).minus(PERIOD));
    group.send("n3", new RequestVote("n3", 2, 1, 1, true, false));
    group.sim.runFor(PERIOD.minus(SOON));
    assertThat(group.received("n3", RequestVote.class)).isEmpty();

    group.sim.runFor(SOON.multipliedBy(3));

    assertThat(group.received("n3", RequestVote.class)).hasSize(1);
  }

  @Test
  void aSpareFollowerGetsItsEntriesBeforeTheLogIsCut() {
    leadBusily();
    for (int i = 0; i < 4; i++) {
      group.submit(Call.Kind.WRITE, "k=" + "v".repeat(3000));
    }
    group.sim.runUntil("the log is cut", () -> group.state().log().baseIndex() > 0, PERIOD);
    group.sim.runFor(PERIOD.multipliedBy(2));

    assertThat(group.received("n3", RaftMessage.InstallSnapshot.class)).isEmpty();
  }

  @Test
  void aSpareFollowerTakesOverWithoutWaitingForTheTimer() {
    leadBusily();
    write(SOON);

    group.handOver(
        new AdminMessage.TransferLeadership(Optional.of("n3"), group.real().system().ignoreRef()));
    group.sim.runFor(SOON);

    assertThat(group.received("n3", RaftMessage.TimeoutNow.class)).isNotEmpty();
  }
}
