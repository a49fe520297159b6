package dev.troupe.testkit.sim;

import static dev.troupe.testkit.sim.TestWorld.SETTINGS;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.sim.TestWorld.Note;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;

/** Nothing of a killed node runs or is seen, whatever its code does about a Throwable. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KilledMidwayTest {
  private record Work(Consumer<SimNodeContext> body) {}

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private final List<Object> received = new ArrayList<>();
  private final History history = new History();
  private final History.Operation asked = history.invoke("worker", "k", "asked", 0);

  private Sim start() {
    Sim sim = Sim.seeded(1, SETTINGS);
    sim.traceTo(trace::add);
    sim.node("other", world -> TestWorld.mailbox(world, "other", received));
    addWorker(sim, "worker");
    return sim;
  }

  private static void addWorker(Sim sim, String name) {
    sim.node(
        name,
        world ->
            Behaviors.<Work>receiveMessage(
                work -> {
                  work.body().accept(world);
                  return Behaviors.same();
                }));
    sim.runFor(ofMillis(5));
  }

  /** The worker stops where it first reads its clock, loses power there, and starts again. */
  private static void killMidway(Sim sim, Consumer<SimNodeContext> body) {
    sim.node("worker").pauseMidway(0, ofSeconds(1));
    playKill(sim, body);
  }

  private static void playKill(Sim sim, Consumer<SimNodeContext> body) {
    SimNode worker = sim.node("worker");
    worker.tell(new Work(body));
    sim.schedule(
        ofMillis(20),
        () -> {
          assertThat(worker.isPaused()).isTrue();
          worker.crash();
          worker.restart();
        });
    sim.runFor(ofSeconds(2));
  }

  private static long readClock(SimNodeContext world) {
    return world.monotonicNanos().getAsLong();
  }

  private static void write(SimNodeContext world) {
    try {
      world.files().write("late", new byte[1]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Swallows what ends it, and uses all that the kit offers. */
  private void resist(Sim sim, SimNodeContext world) {
    try {
      readClock(world);
    } catch (Throwable swallowed) {
      seen.add("caught while unwinding: " + Sim.isUnwinding());
      world.network().send("other", "inbox", new Note(1));
      sim.node("other").tell(new Note(2));
      sim.schedule(ofMillis(1), () -> received.add("timer"));
      var unused = CompletableFuture.runAsync(() -> received.add("callback"));
      sim.trace("last words");
      sim.found("a finding of the dead", "");
      asked.ok("answer", 1);
      history.invoke("worker", "k", "asked again", 1);
      write(world);
    }
  }

  private void assertNothingOfResisting(SimNode worker) {
    assertThat(received).isEmpty();
    assertThat(trace).noneMatch(line -> line.contains("last words"));
    assertThat(worker.files().list()).isEmpty();
    assertThat(history.size()).isOne();
    assertThat(asked.toString()).endsWith("(UNKNOWN)");
  }

  @Test
  void aStageOfAFutureNeverCompletes() {
    try (Sim sim = start()) {
      CompletableFuture<SimNodeContext> turn = new CompletableFuture<>();
      CompletableFuture<Long> result =
          turn.thenApply(KilledMidwayTest::readClock)
              .whenComplete((time, failure) -> seen.add("dependent"));
      killMidway(sim, turn::complete);
      assertThat(seen).isEmpty();
      assertThat(result).isNotDone();
    }
  }

  @Test
  void norDoesAScalaFutureOrWhatSurroundsIt() {
    try (Sim sim = start()) {
      killMidway(
          sim,
          world -> {
            try {
              ExecutionContext here = ExecutionContext.parasitic$.MODULE$;
              Future.apply(() -> readClock(world), here).onComplete(any -> seen.add("end"), here);
            } finally {
              seen.add("finally");
            }
          });
      assertThat(seen).isEmpty();
    }
  }

  @Test
  void noCatchNoFinallyAndNoResourceRuns() {
    try (Sim sim = start()) {
      killMidway(
          sim,
          world -> {
            AutoCloseable resource = () -> seen.add("close");
            try (resource) {
              readClock(world);
            } catch (Throwable swallowed) {
              seen.add("catch");
            } finally {
              seen.add("finally");
            }
          });
      sim.node("worker").tell(new Work(world -> seen.add("life " + world.life())));
      sim.runFor(ofSeconds(1));
      assertThat(seen).containsExactly("life 2");
    }
  }

  @Test
  void whatRunsWhenTheSimulationIsClosedReachesNothingOfTheKit() {
    SimNode worker;
    try (Sim sim = start()) {
      worker = sim.node("worker");
      killMidway(sim, world -> resist(sim, world));
      assertThat(seen).isEmpty();
    }
    assertThat(seen).containsExactly("caught while unwinding: true");
    assertNothingOfResisting(worker);
    assertThat(Sim.isUnwinding()).isFalse();
  }

  @Test
  void norDoesATaskThatHasOrderedItsOwnPause() {
    try (Sim sim = start()) {
      playKill(
          sim,
          world -> {
            sim.node("worker").pauseMidway(0, ofSeconds(1));
            resist(sim, world);
          });
      assertThat(seen).containsExactly("caught while unwinding: true");
      assertNothingOfResisting(sim.node("worker"));
    }
  }

  @Test
  void aTaskThatCrashesItsOwnNodeChangesNoFileAndHoldsUpNoOtherNode() {
    try (Sim sim = start()) {
      addWorker(sim, "paused");
      sim.node("paused").pauseMidway(0, ofMillis(50));
      Work interrupted =
          new Work(
              world -> {
                readClock(world);
                seen.add("goes on");
              });
      sim.node("paused").tell(interrupted);
      Work crashing =
          new Work(
              world -> {
                sim.node("worker").crash();
                write(world);
              });
      sim.schedule(ofMillis(10), () -> sim.node("worker").tell(crashing));
      sim.runFor(ofSeconds(1));
      assertThat(sim.node("worker").isUp()).isFalse();
      assertThat(sim.node("worker").files().list()).isEmpty();
      assertThat(seen).containsExactly("goes on");
    }
  }

  @Test
  void aLockOfAKilledTaskIsReleasedWhenTheTestNeedsIt() {
    Object monitor = new Object();
    ReentrantLock lock = new ReentrantLock();
    SimNode worker;
    try (Sim sim = start()) {
      worker = sim.node("worker");
      sim.always(
          "looks under the lock",
          () -> {
            synchronized (monitor) {
              return Optional.empty();
            }
          });
      killMidway(
          sim,
          world -> {
            synchronized (monitor) {
              resist(sim, world);
            }
          });
      killMidway(
          sim,
          world -> {
            lock.lock();
            try {
              resist(sim, world);
            } finally {
              lock.unlock();
            }
          });
      assertThat(seen).hasSize(1);
      lock.lock();
      try {
        sim.runFor(ofSeconds(1));
      } finally {
        lock.unlock();
      }
    }
    assertThat(seen).hasSize(2);
    assertNothingOfResisting(worker);
  }

  @Test
  void aLockOfTheTestThatANodeNeedsFailsTheRunAndDoesNotHang() {
    Object monitor = new Object();
    Work needsIt =
        new Work(
            world -> {
              synchronized (monitor) {
                seen.add("has it");
              }
            });
    try (Sim sim = start()) {
      sim.node("worker").pauseMidway(0, ofSeconds(1));
      sim.node("worker").tell(needsIt);
      synchronized (monitor) {
        assertThatThrownBy(() -> sim.runFor(ofSeconds(1)))
            .isInstanceOf(SimFailure.class)
            .hasMessageContaining("release the lock first");
      }
    }
  }

  @Test
  void aPausedTaskCannotSwallowWhatAnInvariantThrows() {
    try (Sim sim = start()) {
      sim.always(
          "throws",
          () -> {
            assertThat(sim.node("worker").isPaused()).as("planted").isFalse();
            return Optional.empty();
          });
      assertThatThrownBy(() -> killMidway(sim, world -> meanwhile(sim, world)))
          .isInstanceOf(SimFailure.class)
          .hasMessageContaining("planted");
      assertThat(seen).isEmpty();
    }
  }

  private void meanwhile(Sim sim, SimNodeContext world) {
    sim.schedule(ofMillis(1), () -> {});
    resist(sim, world);
  }

  @Test
  void aFailureDuringThePauseNamesTheTestToReplay() {
    try (Sim sim = start()) {
      sim.schedule(ofMillis(10), () -> sim.found("planted", ""));
      assertThatThrownBy(() -> killMidway(sim, KilledMidwayTest::readClock))
          .hasMessageContaining("#aFailureDuringThePauseNamesTheTestToReplay");
    }
  }

  @Test
  void closingEndsTheThreadsAndFreesWhatTheTasksHeld() throws InterruptedException {
    List<Thread> threads = new ArrayList<>();
    List<WeakReference<Object>> held = new ArrayList<>();
    List<Object> older = new ArrayList<>(List.of(new Object()));
    for (int run = 0; run < 3; run++) {
      playAndClose(threads, held);
    }
    assertThat(threads).hasSize(9).doesNotContain(Thread.currentThread());
    for (Thread thread : threads) {
      thread.join(30_000);
      assertThat(thread.isAlive()).isFalse();
    }
    try {
      // The JVM skips a collection while another thread is in a critical native call.
      WeakReference<Object> garbage = new WeakReference<>(older.remove(0));
      for (int asked = 0; !garbage.refersTo(null); asked++) {
        assertThat(asked).as("requests for a collection").isLessThan(1_000);
        System.gc();
        Thread.sleep(10); // a skipped one returns at once
      }
      assertThat(held).allMatch(reference -> reference.refersTo(null));
    } finally {
      Reference.reachabilityFence(threads); // a thread that has ended keeps nothing alive
    }
  }

  /** Two tasks are killed, and a third one ends by itself. */
  private void playAndClose(List<Thread> threads, List<WeakReference<Object>> held) {
    Consumer<SimNodeContext> body =
        world -> {
          threads.add(Thread.currentThread());
          held.add(new WeakReference<>(world));
          readClock(world);
        };
    try (Sim sim = start()) {
      killMidway(sim, body);
      killMidway(sim, body);
      sim.node("worker").pauseMidway(0, ofMillis(1));
      sim.node("worker").tell(new Work(body));
      sim.runFor(ofSeconds(1));
    }
  }
}
