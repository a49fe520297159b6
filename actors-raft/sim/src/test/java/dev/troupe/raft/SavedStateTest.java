package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.RaftEvent;
import dev.troupe.raft.log.RaftLog;
import dev.troupe.raft.log.RaftState;
import dev.troupe.raft.log.SnapshotMeta;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimNodeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member's state is saved when its log is cut: in the journal if it is small, as a snapshot of
 * Pekko's if it is large. Whatever came after what, the latest one counts, and what follows it.
 */
class SavedStateTest {

  private static final int TERM = 3;
  private static final int LARGE = 300 << 10;
  private static final Duration SYNC = Duration.ofMillis(100);
  private static final int CRASHES = 16;

  /** Older events and snapshots are gone by then. */
  private static final Duration SETTLED = Duration.ofSeconds(1);

  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** What is to be seen of a state. */
  private record Seen(SnapshotMeta snapshot, long baseIndex, List<Integer> sizes) {

    static Seen of(RaftState state) {
      List<Integer> sizes = new ArrayList<>();
      RaftLog log = state.log();
      for (Entry entry : log.slice(log.baseIndex() + 1, Long.MAX_VALUE)) {
        sizes.add(entry.command().length);
      }
      return new Seen(state.snapshot(), log.baseIndex(), sizes);
    }
  }

  /** Each life of the node cuts its log once, and adds an entry after that. */
  private static final class Lives implements WorldParts {
    final String sizes;
    final List<Seen> left = new ArrayList<>(); // by each life
    final List<Seen> found = new ArrayList<>(); // by each but the first
    int written;

    Lives(String sizes) {
      this.sizes = sizes;
    }

    @Override
    public Optional<Behavior<?>> instead(SimNodeContext node) {
      return Optional.of(
          Scribe.create("raft-g|" + node.nodeName(), state -> live(node.life(), state), this::end));
    }

    private void end() {
      written++;
    }

    private List<RaftEvent> live(int life, RaftState state) {
      if (life > 1) {
        found.add(Seen.of(state));
      }
      if (life > sizes.length()) {
        return List.of(new RaftEvent.TermAdvanced(TERM + 1));
      }
      List<RaftEvent> events = new ArrayList<>();
      if (life == 1) {
        events.add(new RaftEvent.TermAdvanced(TERM));
      }
      long last = state.log().lastIndex();
      int size = sizes.charAt(life - 1) == 'L' ? LARGE : life;
      events.add(new RaftEvent.EntriesAppended(last, List.of(entry(1), entry(size))));
      SnapshotMeta snapshot = new SnapshotMeta(last + 1, TERM, 1, 10, life);
      events.add(new RaftEvent.LogCompacted(snapshot, last, state.log().term(last)));
      events.add(new RaftEvent.EntriesAppended(last + 2, List.of(entry(10 + life))));
      left.add(after(events, state));
      return events;
    }

    private static Seen after(List<RaftEvent> events, RaftState before) {
      RaftState state = RaftState.restore(before.saved());
      events.forEach(state::apply);
      return Seen.of(state);
    }

    private static Entry entry(int size) {
      return States.entry(TERM, "x".repeat(size));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SS", "SL", "LS", "LL", "SLS", "LSL", "LSSLLS"})
  void theLatestOneCountsAndWhatFollowsIt(String sizes) {
    play(1, new Lives(sizes), SETTLED);
  }

  /** Older events and snapshots go one after the other, and none may be missed by what is left. */
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"LS", "SL"})
  void aCrashWhileOlderOnesGoLosesNothing(String sizes) {
    for (int crash = 0; crash < CRASHES; crash++) {
      play(crash, new Lives(sizes), SYNC.multipliedBy(4 * crash).dividedBy(CRASHES));
    }
  }

  /**
   * @param last how long the last life goes on that cuts its log
   */
  private static void play(long seed, Lives lives, Duration last) {
    try (RaftWorld world = new RaftWorld(seed, 1, lives)) {
      Sim sim = world.sim;
      sim.nodes().forEach(node -> node.disk().slow(Duration.ZERO, SYNC));
      for (int life = 1; life <= lives.sizes.length() + 1; life++) {
        int ended = life;
        sim.runUntil(() -> lives.written == ended, LIMIT);
        sim.runFor(life == lives.sizes.length() ? last : SETTLED);
        sim.nodes().forEach(SimNode::crash);
        sim.nodes().forEach(SimNode::restart);
      }
    }
    assertThat(lives.found).startsWith(lives.left.toArray(Seen[]::new));
  }
}
