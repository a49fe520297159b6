package dev.troupe.raft.lane;

import static dev.troupe.testing.TimeFactor.dilated;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.serialization.JSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The executor of troupe-raft-remoting.conf, by itself and under Artery. */
@Tag("slow")
public class CallerRunsTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(20));

  /** Arrives with the names of the threads that wrote it and read it. */
  record Threads(String wrote, String read) {}

  /** Made by Pekko. */
  public static final class ThreadsSerializer extends JSerializer {
    @Override
    public int identifier() {
      return 9_001;
    }

    @Override
    public boolean includeManifest() {
      return false;
    }

    @Override
    public byte[] toBinary(Object message) {
      return Thread.currentThread().getName().getBytes(UTF_8);
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      return new Threads(new String(bytes, UTF_8), Thread.currentThread().getName());
    }
  }

  private static final Threads ASK = new Threads("", "");

  private final Thread test = Thread.currentThread();
  private final ExecutorService executor =
      new CallerRuns(Executors.newSingleThreadExecutor(), test::equals);
  private final List<ActorTestKit> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    executor.shutdown();
    nodes.forEach(ActorTestKit::shutdownTestKit);
  }

  @Test
  void aTaskThatATaskHandsInRunsAfterItAndBeforeTheCallReturns() {
    List<String> steps = new ArrayList<>();
    executor.execute(
        () -> {
          executor.execute(() -> steps.add("second"));
          steps.add("first");
        });
    assertThat(steps).containsExactly("first", "second");
  }

  @Test
  void anEndlessChainIsLeftToThePool() {
    AtomicInteger here = new AtomicInteger();
    CompletableFuture<Void> elsewhere = new CompletableFuture<>();
    executor.execute(
        new Runnable() {
          @Override
          public void run() {
            if (test.equals(Thread.currentThread())) {
              here.incrementAndGet();
              executor.execute(this);
            } else {
              elsewhere.complete(null);
            }
          }
        });
    assertThat(elsewhere).succeedsWithin(LIMIT);
    assertThat(here).hasValue(CallerRuns.MAX_IN_A_ROW);
  }

  @Test
  void aTaskThatThrowsLosesNoOther() {
    CompletableFuture<Void> behind = new CompletableFuture<>();
    Runnable failing =
        () -> {
          executor.execute(() -> behind.complete(null));
          throw new IllegalStateException();
        };
    assertThatIllegalStateException().isThrownBy(() -> executor.execute(failing));
    assertThat(behind).succeedsWithin(LIMIT);

    CompletableFuture<Thread> next = new CompletableFuture<>();
    executor.execute(() -> next.complete(Thread.currentThread()));
    assertThat(next).isCompletedWithValue(test);
  }

  @Test
  void aMembersMessageIsWrittenOnItsThreadAndReadOnTheSelectors() {
    ActorTestKit a = node();
    TestProbe<Threads> inbox = node().createTestProbe();
    ActorRef<Threads> there = seenFrom(a, inbox);
    // While the connection is being made, the pool has Artery's actors.
    Await.success(
        LIMIT,
        () -> {
          NodeLoop.of(a.system()).loop().execute(() -> there.tell(ASK));
          Threads threads = inbox.receiveMessage(LIMIT);
          assertThat(threads.wrote()).startsWith("troupe-raft-");
          return assertThat(threads.read()).contains("pekko.io.pinned-dispatcher");
        });
  }

  @Test
  void membersThatStallHoldUpNobodyElsesMessages() {
    ActorTestKit a = node();
    ActorTestKit b = node();
    TestProbe<Threads> inbox = b.createTestProbe();
    ActorRef<Threads> there = seenFrom(a, inbox);
    CompletableFuture<Void> release = new CompletableFuture<>();
    try {
      NodeLoop.of(b.system()).loop().execute(release::join);
      NodeLoop.of(a.system())
          .loop()
          .execute(
              () -> {
                there.tell(ASK);
                release.join();
              });
      inbox.receiveMessage(LIMIT);
      there.tell(ASK);
      inbox.receiveMessage(LIMIT);
    } finally {
      release.complete(null);
    }
  }

  /** Artery then builds its streams anew, and waits for that, on the sender's thread. */
  @Test
  void aMemberReachesItsPeerAgainAfterTheConnectionsWereEnded()
      throws ReflectiveOperationException {
    ActorTestKit a = node();
    ActorTestKit b = node();
    ArteryConnections connections = ArteryConnections.of(a.system()).orElseThrow();
    for (int i = 0; i < 3; i++) {
      TestProbe<Threads> inbox = b.createTestProbe();
      ActorRef<Threads> there = seenFrom(a, inbox);
      Await.success(
          LIMIT,
          () -> {
            NodeLoop.of(a.system()).loop().execute(() -> there.tell(ASK));
            return inbox.receiveMessage(Duration.ofMillis(500));
          });
      connections.end(b.system().address());
    }
  }

  private ActorTestKit node() {
    Config config =
        ConfigFactory.parseString(
            """
            include "troupe-embedded"
            include "troupe-raft-remoting"
            pekko.loglevel = WARNING
            pekko.remote.artery.canonical.port = 0
            pekko.actor.serializers.threads = "%s"
            pekko.actor.serialization-bindings."%s" = threads
            """
                .formatted(ThreadsSerializer.class.getName(), Threads.class.getName()));
    ActorTestKit node = ActorTestKit.create("callers", ConfigFactory.load(config));
    Lanes.endWith(node.system());
    nodes.add(node);
    return node;
  }

  private ActorRef<Threads> seenFrom(ActorTestKit node, TestProbe<Threads> inboxOfLast) {
    ActorRefResolver theirs = ActorRefResolver.get(nodes.get(nodes.size() - 1).system());
    return ActorRefResolver.get(node.system())
        .resolveActorRef(theirs.toSerializationFormat(inboxOfLast.getRef()));
  }
}
