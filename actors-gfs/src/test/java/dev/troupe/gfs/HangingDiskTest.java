package dev.troupe.gfs;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.chunkserver.Input;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.FolderFiles;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeClock;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulation cannot block a thread, so this has real ones. */
@Tag("slow")
class HangingDiskTest {

  private static final Duration LIMIT = dilated(Duration.ofSeconds(60));

  /** More on each disk than the chunkserver has threads. */
  private static final int FILES = 24;

  @TempDir Path folder;

  private volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);
  private volatile ChunkServerStatus status = ChunkServerStatus.STARTING;

  private ChunkFiles disk(String name) throws IOException {
    return FolderFiles.of(Files.createDirectory(folder.resolve(name)), 64);
  }

  private ChunkFiles hanging(ChunkFiles disk) {
    return (ChunkFiles)
        Proxy.newProxyInstance(
            ChunkFiles.class.getClassLoader(),
            new Class<?>[] {ChunkFiles.class},
            (proxy, method, arguments) -> {
              answers.join();
              try {
                return method.invoke(disk, arguments);
              } catch (InvocationTargetException failed) {
                throw failed.getCause();
              }
            });
  }

  private Config config() throws IOException {
    return ConfigFactory.parseString(
            """
            pekko.persistence.journal.plugin = "troupe.journal"
            pekko.persistence.snapshot-store.plugin = "troupe.snapshot-store"
            troupe.journal.dir = "%s"
            troupe.gfs { replication = 1, heartbeat = 100 ms, packs.max-file-size = 0 }
            troupe.gfs.chunkserver { kept-free = 0, disk-timeout = 1 s }
            """
                .formatted(Files.createDirectory(folder.resolve("journal"))))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  private Gfs serve(ActorTestKit kit, DataLane lane) throws IOException {
    Config config = kit.system().settings().config();
    kit.spawn(Master.create(GfsSettings.of(config), lane, NodeClock.system(), new Random(1)));
    kit.spawn(
            ChunkServer.withDisks(
                ChunkServerSettings.of(config),
                lane,
                NodeClock.system(),
                new Random(2),
                Map.of("good", disk("good"), "bad", hanging(disk("bad"))),
                kit.system()
                    .dispatchers()
                    .lookup(
                        DispatcherSelector.fromConfig("troupe.gfs.chunkserver.disk-dispatcher")),
                now -> status = now))
        .<Input>unsafeUpcast()
        .tell(new Input.Received(new GfsMessage.MasterAt(lane.address(GfsActors.MASTER))));
    List<Address> nodes = List.of(lane.address(GfsActors.CHUNK_SERVER));
    return Gfs.connect(kit.system(), lane, nodes);
  }

  private static List<CompletableFuture<FileStatus>> write(Gfs gfs, String prefix) {
    return IntStream.range(0, FILES)
        .mapToObj(i -> gfs.writeString(prefix + i, "text " + i).toCompletableFuture())
        .toList();
  }

  private static void read(Gfs gfs, String prefix) {
    for (int i = 0; i < FILES; i++) {
      assertThat(gfs.readString(prefix + i)).succeedsWithin(LIMIT).isEqualTo("text " + i);
    }
  }

  private void await(String... failed) {
    Await.asserted(
        LIMIT,
        () -> {
          assertThat(status.state()).isEqualTo("serving");
          assertThat(status.disks())
              .filteredOn(ChunkServerStatus.Disk::failed)
              .extracting(ChunkServerStatus.Disk::folder)
              .containsExactly(failed);
        });
  }

  @Test
  void theOtherDiskGoesOnAndTheReplicasAreBackWhenTheDiskAnswersAgain() throws IOException {
    ActorTestKit kit = ActorTestKit.create(config());
    try (DataLane lane = DataLane.open(kit.system(), LaneSettings.server("n1", "127.0.0.1", 0))) {
      Gfs gfs = serve(kit, lane);
      write(gfs, "/before/").forEach(file -> assertThat(file).succeedsWithin(LIMIT));

      answers = new CompletableFuture<>();
      for (int i = 0; i < FILES; i++) {
        gfs.readString("/before/" + i);
      }
      await("bad");
      assertThat(status.replicas()).isBetween(1, FILES - 8);
      write(gfs, "/meanwhile/").forEach(file -> assertThat(file).succeedsWithin(LIMIT));
      read(gfs, "/meanwhile/");

      answers.complete(null);
      await();
      read(gfs, "/before/");
    } finally {
      answers.complete(null);
      kit.shutdownTestKit();
    }
  }
}
