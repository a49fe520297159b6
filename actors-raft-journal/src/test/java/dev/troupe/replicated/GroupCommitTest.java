package dev.troupe.replicated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.RaftClock;
import dev.troupe.replicated.GroupAccess.Outcome;
import dev.troupe.replicated.protocol.GroupMessage.Batch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class GroupCommitTest {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private final List<Integer> entries = new ArrayList<>();
  private final GroupCommit commit =
      new GroupCommit(this::echo, RaftClock.system(), tasks::add, 1 << 10);

  @Test
  void aLoneWriterNeverWaits() {
    for (int i = 1; i <= 3; i++) {
      write(1, 1);
      assertThat(entries).hasSize(i);
      commitAll();
    }
  }

  @Test
  void writersThatWriteAgainShareTheNextEntry() {
    for (int writer = 0; writer < 8; writer++) {
      write(writer, 3);
    }
    commitAll();
    assertThat(entries).containsExactly(1, 8, 8, 7);
  }

  @Test
  void aWriteDoesNotWaitForWritersThatHaveStopped() {
    for (int writer = 0; writer < 8; writer++) {
      write(writer, 1);
    }
    commitAll();
    write(0, 1);
    commitAll();
    assertThat(entries).containsExactly(1, 7, 1);
  }

  @Test
  void aCallerThatThrowsHoldsUpNoLaterWrite() {
    commit.ask(
        new byte[1],
        1,
        outcome -> {
          throw new IllegalStateException("mine");
        });
    write(1, 1);
    assertThatThrownBy(this::commitAll).hasMessage("mine");
    commitAll();
    assertThat(entries).containsExactly(1, 1);
  }

  /** As with an actor, the next write comes through the executor, after the answer has left. */
  private void write(int writer, int times) {
    commit.ask(
        new byte[] {(byte) writer},
        1,
        outcome -> {
          assertThat(outcome.reply()).containsExactly(writer);
          if (times > 1) {
            tasks.add(() -> tasks.add(() -> write(writer, times - 1)));
          }
        });
  }

  private void echo(boolean query, byte[] request, long nanos, Consumer<Outcome> then) {
    entries.add(Wire.read(Batch.class, request).messages().size());
    underWay.add(() -> then.accept(new Outcome(request, null)));
  }

  private void commitAll() {
    while (!tasks.isEmpty() || !underWay.isEmpty()) {
      (tasks.isEmpty() ? underWay : tasks).remove().run();
    }
  }
}
