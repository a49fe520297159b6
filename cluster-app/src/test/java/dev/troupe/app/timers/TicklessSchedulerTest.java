package dev.troupe.app.timers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.event.NoLogging;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

@Timeout(60)
class TicklessSchedulerTest {

  private static final Duration SOON = Duration.ofMillis(1);
  private static final Duration NEVER = Duration.ofDays(1);

  private final List<String> ran = new ArrayList<>();
  private final BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
  private final ExecutionContext byHand = ExecutionContext.fromExecutor(due::add);
  private final TicklessScheduler scheduler =
      new TicklessScheduler(
          ConfigFactory.parseString("pekko.scheduler.tick-duration = 1 ms"),
          NoLogging.getInstance(),
          Thread::new);

  @AfterEach
  void close() {
    scheduler.close();
  }

  @Test
  void anEarlierTimerWakesTheSleepingThread() throws Exception {
    Cancellable late = scheduler.scheduleOnce(NEVER, () -> ran.add("late"), byHand);
    for (int i = 0; i < 50; i++) {
      Cancellable soon = scheduler.scheduleOnce(SOON, () -> ran.add("soon"), byHand);
      due.take().run();
      assertThat(soon.cancel()).isFalse();
    }
    assertThat(late.cancel()).isTrue();
    assertThat(ran).containsOnly("soon");
  }

  @Test
  void noTimerOfManyThreadsIsLost() throws Exception {
    CountDownLatch left = new CountDownLatch(5000);
    ExecutionContext direct = ExecutionContext.fromExecutor(Runnable::run);
    IntStream.range(0, 5000)
        .parallel()
        .forEach(i -> scheduler.scheduleOnce(SOON.multipliedBy(i % 3), left::countDown, direct));
    left.await();
  }

  @Test
  void repeatingTimersRunUntilTheyAreCancelled() throws Exception {
    runTwice(scheduler.scheduleWithFixedDelay(Duration.ZERO, SOON, () -> ran.add("delay"), byHand));
    runTwice(scheduler.scheduleAtFixedRate(SOON, SOON, () -> ran.add("rate"), byHand));
    assertThat(ran).containsExactly("delay", "delay", "rate", "rate");
  }

  private void runTwice(Cancellable timer) throws InterruptedException {
    due.take().run();
    due.take().run();
    Runnable third = due.take();
    timer.cancel();
    third.run();
  }

  @Test
  void closingRunsOnlyTheTasksThatAskForItAndRefusesNewOnes() {
    scheduler.scheduleOnce(NEVER, () -> ran.add("plain"), byHand);
    scheduler.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> ran.add("on close"), byHand);
    scheduler.close();

    assertThat(ran).containsExactly("on close");
    assertThatIllegalStateException()
        .isThrownBy(() -> scheduler.scheduleOnce(SOON, () -> {}, byHand));
  }

  @Test
  void aTaskThatFailsOnTheSchedulersThreadStopsNoOtherTimer() throws Exception {
    BlockingQueue<Throwable> reported = new LinkedBlockingQueue<>();
    Runnable failing =
        () -> {
          throw new AssertionError("planned");
        };
    scheduler.scheduleOnce(
        SOON,
        failing,
        ExecutionContext.fromExecutor(
            Runnable::run,
            failure -> {
              reported.add(failure);
              return BoxedUnit.UNIT;
            }));
    assertThat(reported.take()).hasMessage("planned");

    scheduler.scheduleOnce(SOON, () -> ran.add("later"), byHand);
    due.take().run();
    assertThat(ran).containsExactly("later");
  }
}
