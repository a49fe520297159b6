package dev.troupe.replicated;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.journal.Diary;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.Raft;
import dev.troupe.testkit.process.FreePorts;
import dev.troupe.testkit.process.JavaProcess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A journal of 10 GB ({@code -Dsoak.journal.megabytes}) on nodes with 512 MB of heap: written,
 * killed, read back, sent to a new member, and read there.
 */
@Tag("soak")
@Tag("processes")
class LargeJournalTest {
  private static final int MEGABYTES = Integer.getInteger("soak.journal.megabytes", 10_000);
  private static final int EVENT_BYTES = 10_000;
  private static final int EVENTS = 1_000;
  private static final int AT_ONCE = 4;
  private static final Duration LIMIT = Duration.ofHours(1);

  @TempDir Path dir;
  private final List<Integer> ports = FreePorts.find(2);

  @Test
  void theHistoryDoesNotLiveInTheHeap() throws Exception {
    try (JavaProcess writer = start(0, "write")) {
      report(writer, "written");
      writer.kill9();
    }
    try (JavaProcess again = start(0, "add")) {
      report(again, "recovered one");
      try (JavaProcess joiner = start(1, "join")) {
        report(again, "added");
        report(joiner, "recovered all");
      }
    }
  }

  private JavaProcess start(int node, String part) {
    return JavaProcess.of(getClass())
        .jvmArgs(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dsoak.journal.megabytes=" + MEGABYTES)
        .args(
            part,
            dir.resolve("n" + node).toString(),
            "" + ports.get(node),
            "" + ports.get(0),
            "" + ports.get(1))
        .in(dir, part)
        .start();
  }

  private static void report(JavaProcess node, String what) throws TimeoutException {
    System.out.println(
        node.awaitLine(what + " after", LIMIT)
            + ", resident "
            + (node.rssBytes().orElse(0) >> 20)
            + " MiB");
  }

  public static void main(String[] args) {
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              Runtime.getRuntime().halt(1);
            });
    long began = System.nanoTime();
    Consumer<String> say =
        what ->
            System.out.println(
                MEGABYTES
                    + " MB: "
                    + what
                    + " after "
                    + (System.nanoTime() - began) / 1_000_000
                    + " ms");
    ActorSystem system = ActorSystem.create("app", config(args));
    if (args[0].equals("write")) {
      eachId(system, LargeJournalTest::write);
      say.accept("written");
    } else if (args[0].equals("add")) {
      check(new Diary(system, "id0"), 0);
      say.accept("recovered one");
      String address = "pekko://app@127.0.0.1:" + args[4];
      Raft raft = Raft.get(Adapter.toTyped(system));
      CompletableFuture<Void> added = new CompletableFuture<>();
      new Thread(() -> loadUntil(system, added)).start();
      assertThat(raft.addMember("replicated", "n1", address, LIMIT).toCompletableFuture().join())
          .isInstanceOf(GroupAdmin.Done.class);
      added.complete(null);
      say.accept("added");
      await(raft.transferLeadership("replicated", Optional.of("n1"), LIMIT));
    } else {
      Semaphore leads = new Semaphore(0);
      ReplicatedGroup.get(system).subscribe(now -> leads.release(Long.signum(now.term())));
      leads.acquireUninterruptibly();
      eachId(system, LargeJournalTest::check);
      say.accept("recovered all");
    }
  }

  /** Some 5 MB a second, so that newer checkpoints overtake the one that is being sent. */
  private static void loadUntil(ActorSystem system, CompletableFuture<Void> end) {
    for (int id = 0; !end.isDone(); id++) {
      Diary diary = new Diary(system, "load" + id);
      write(diary, id);
      diary.stop();
      end.copy().completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
    }
  }

  private static Config config(String[] args) {
    String joining = "troupe.replicated { joins = on, members.n1 = \"127.0.0.1:" + args[4] + "\" }";
    return ConfigFactory.load(
        ConfigFactory.parseString(
            """
            include "troupe-replicated"
            pekko.actor.provider = remote
            troupe.journal.dir = "%s"
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %s }
            troupe.replicated.members.n0 = "127.0.0.1:%s"
            troupe.raft.membership.catch-up-timeout = 1 hour
            %s
            """
                .formatted(args[1], args[2], args[3], args[0].equals("join") ? joining : "")));
  }

  private static void eachId(ActorSystem system, BiConsumer<Diary, Integer> work) {
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (int i = 0; i < MEGABYTES * 1_000_000L / EVENTS / EVENT_BYTES; i++) {
      int id = i;
      Runnable one =
          () -> {
            Diary diary = new Diary(system, "id" + id);
            work.accept(diary, id);
            diary.stop();
          };
      all.add(CompletableFuture.runAsync(one, threads));
    }
    all.forEach(CompletableFuture::join);
  }

  private static void write(Diary diary, int id) {
    SplittableRandom random = new SplittableRandom(id);
    for (int written = 0; written < EVENTS; written += 20) {
      diary.add(Stream.generate(() -> event(random)).limit(20).toArray());
    }
  }

  private static void check(Diary diary, int id) {
    SplittableRandom random = new SplittableRandom(id);
    assertThat(
            diary.recovered().stream().map(found -> Arrays.equals((byte[]) found, event(random))))
        .as("events of id" + id)
        .hasSize(EVENTS)
        .containsOnly(true);
  }

  private static byte[] event(SplittableRandom random) {
    ByteBuffer event = ByteBuffer.allocate(EVENT_BYTES);
    while (event.hasRemaining()) {
      event.putLong(random.nextLong());
    }
    return event.array();
  }
}
