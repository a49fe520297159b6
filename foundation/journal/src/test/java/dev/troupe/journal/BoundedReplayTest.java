package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A history that is larger than the heap, and an event handler that is slow. */
@Order(1)
@Tag("processes")
class BoundedReplayTest {
  private static final int BATCH = 500;

  @TempDir Path dir;

  @Test
  @Tag("slow")
  void largeEvents() throws Exception {
    recover(12_000, 12_000, 128);
  }

  @Test
  @Tag("soak")
  void oneAndAHalfMillionEvents() throws Exception {
    recover(1_500_000, 256, 256);
  }

  private void recover(int events, int bytes, int heapMebibytes) throws Exception {
    String said = ChildJvm.runWithHeap(heapMebibytes, getClass(), Map.of(), dir, events, bytes);
    System.out.print(said);
    assertThat(said).contains("recovered " + events + " events");
  }

  @Test
  void anActorThatRestartsDuringItsReplayGetsEachEventOnce() {
    try (TestNode node = new TestNode(dir, Disk.real(), "troupe.journal.replay-batch = 10")) {
      run(node, BATCH, 8, count -> {});
      for (long at : new long[] {5, 100, 455, 465, 475, 485, 495}) {
        AtomicBoolean failed = new AtomicBoolean();
        LongConsumer failOnce =
            count -> {
              if (count == at && !failed.getAndSet(true)) {
                throw new IllegalStateException("once");
              }
            };
        assertThat(run(node, 0, 8, failOnce)).as("failed at " + at).isEqualTo(BATCH);
        assertThat(failed).isTrue();
      }
    }
  }

  @Test
  void nothingOfAnOldReplayFollowsTheSnapshotOfTheNextRecovery() {
    try (TestNode node = new TestNode(dir, Disk.real(), "troupe.journal.replay-batch = 1")) {
      run(node, BATCH, 8, count -> {});
      Persistence plugins = Persistence.get(node.system);
      ActorRef journal = plugins.journalFor("", ConfigFactory.empty());
      ActorRef snapshots = plugins.snapshotStoreFor("", ConfigFactory.empty());
      TestKit actor = new TestKit(node.system);
      Duration limit = Duration.ofMinutes(1);
      var replay = new JournalProtocol.ReplayMessages(1, BATCH, BATCH, "long", actor.getRef());
      actor.send(journal, replay);
      actor.expectMsgClass(limit, JournalProtocol.ReplayedMessage.class);

      actor.send(
          snapshots,
          new SnapshotProtocol.LoadSnapshot("long", SnapshotSelectionCriteria.latest(), BATCH));
      actor.fishForMessage(
          limit, "the snapshot", SnapshotProtocol.LoadSnapshotResult.class::isInstance);
      actor.send(journal, replay);

      for (int number = 1; number <= BATCH; number++) {
        var event = actor.expectMsgClass(limit, JournalProtocol.ReplayedMessage.class);
        assertThat(event.persistent().sequenceNr()).isEqualTo(number);
      }
      actor.expectMsg(limit, new JournalProtocol.RecoverySuccess(BATCH));
    }
  }

  public static void main(String[] args) {
    int events = Integer.parseInt(args[1]);
    int bytes = Integer.parseInt(args[2]);
    try (TestNode node =
        new TestNode(Path.of(args[0]), Disk.real(), "troupe.journal.segment-bytes = 32 MiB")) {
      run(node, events, bytes, count -> {});
      long began = System.nanoTime();
      long found =
          run(
              node,
              0,
              bytes,
              count ->
                  LockSupport.parkNanos(count % 50 == 0 ? 4_000L * Math.min(bytes, 2_000) : 0));
      System.out.println(
          "recovered "
              + found
              + " events in "
              + (System.nanoTime() - began) / 1_000_000
              + " ms with a heap of "
              + (Runtime.getRuntime().maxMemory() >> 20)
              + " MiB");
    }
  }

  /** Recovers, writes until it has so many events, and returns how many it has. */
  private static long run(TestNode node, int events, int bytes, LongConsumer onEvent) {
    CompletableFuture<Long> done = new CompletableFuture<>();
    Behavior<String> counter =
        Behaviors.setup(
            context ->
                new EventSourcedBehavior<String, byte[], Long>(
                    PersistenceId.ofUniqueId("long"),
                    SupervisorStrategy.restartWithBackoff(
                        Duration.ofMillis(1), Duration.ofMillis(50), 0)) {
                  @Override
                  public Long emptyState() {
                    return 0L;
                  }

                  @Override
                  public Set<String> tagsFor(byte[] event) {
                    return Set.of("all");
                  }

                  @Override
                  public SignalHandler<Long> signalHandler() {
                    return newSignalHandlerBuilder()
                        .onSignal(RecoveryCompleted.instance(), this::goOn)
                        .build();
                  }

                  private void goOn(Long count) {
                    if (count < events) {
                      context.getSelf().tell("write");
                    } else {
                      done.complete(count);
                    }
                  }

                  @Override
                  public CommandHandler<String, byte[], Long> commandHandler() {
                    return (count, write) ->
                        Effect()
                            .persist(Collections.nCopies(BATCH, new byte[bytes]))
                            .thenRun((Long now) -> goOn(now));
                  }

                  @Override
                  public EventHandler<Long, byte[]> eventHandler() {
                    return (count, event) -> {
                      onEvent.accept(count);
                      return count + 1;
                    };
                  }
                });
    Adapter.spawnAnonymous(node.system, counter);
    return done.orTimeout(4, TimeUnit.MINUTES).join();
  }
}
