package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.real.RealCluster;
import dev.troupe.testkit.real.RealNode;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Once an ActorSystem has terminated, nothing changes its folder. */
@Timeout(90)
@Tag("cluster")
class TerminationTest {
  @TempDir Path dir;
  private final CountDownLatch writing = new CountDownLatch(1);

  @Test
  void aSnapshotThatIsBeingWrittenEndsBeforeItsActorSystem() throws Exception {
    Map<String, String> settings =
        Map.of(
            "troupe.journal.dir",
            dir.resolve("journal").toString(),
            "troupe.raft.snapshot-dir",
            dir.resolve("snapshots").toString(),
            "troupe.raft.snapshot.log-bytes",
            "64 KiB",
            "troupe.raft.snapshot.keep-bytes",
            "32 KiB",
            "pekko.remote.artery.advanced.maximum-frame-size",
            "2 MiB",
            "pekko.remote.artery.advanced.compression.actor-refs.max",
            "off");
    try (RealCluster cluster =
        RealCluster.of(dir, "n1").configOfNode(it -> ConfigFactory.parseMap(settings)).prepare()) {
      cluster.start("n1");
      RealNode node = cluster.node("n1");
      Map<String, String> members = Map.of("n1", node.address().toString());
      Raft raft = Raft.get(node.system());
      GroupClient client = raft.start(new GroupSpec("g", "n1", members, Endless::new));
      raft.whenServing("g", Duration.ofMinutes(1)).toCompletableFuture().get();
      client.submit(new FutureCall(Call.Kind.WRITE, "v".repeat(100_000)));
      writing.await();
      assertThat(drafts()).hasSize(1);
      node.crash();
      assertThat(drafts()).isEmpty();
    }
  }

  private List<Path> drafts() throws Exception {
    try (Stream<Path> all = Files.walk(dir.resolve("snapshots"))) {
      return all.filter(file -> file.toString().endsWith(".draft")).toList();
    }
  }

  /** Writes its snapshot until it is interrupted, and is slow to give up. */
  private final class Endless implements StateMachine {
    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      return new byte[0];
    }

    @Override
    public byte[] query(byte[] query) {
      return query;
    }

    @Override
    public Capture capture() {
      return out -> {
        writing.countDown();
        try {
          TimeUnit.MINUTES.sleep(1);
        } catch (InterruptedException e) {
          LockSupport.parkNanos(1); // takes the permit that the interrupt has left
          LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
          throw new InterruptedIOException();
        }
      };
    }

    @Override
    public void restore(InputStream from) {}
  }
}
