package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.disk.Checksums;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real client and a real file, with a master and a chunkserver that are played here. */
@Tag("slow")
class LocalReadsTest {

  private static final ActorTestKit KIT = ActorTestKit.create(ConfigFactory.defaultReference());
  private static final Address MASTER = new Address("n1", "127.0.0.1", 1, GfsActors.MASTER);
  private static final int LENGTH = 3 * GfsLimits.PIECE + 17;
  private static final FileStatus FILE =
      new FileStatus("/a", 7, FileKind.PLAIN, LENGTH, 1, 1 << 26, 1, 0);

  private final byte[] content = new byte[LENGTH];
  private final Node node = new Node();

  @TempDir private Path folder;
  private Path replica;

  @BeforeEach
  void write() throws IOException {
    new Random(1).nextBytes(content);
    replica = Files.write(folder.resolve("0000000000000046.chunk"), content);
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void theChunkserverIsAskedOnceForAllReadsOfAChunk() {
    Random random = new Random(2);
    try (Gfs gfs = connect("on")) {
      assertRead(gfs, 0, GfsLimits.PIECE);
      assertRead(gfs, LENGTH - GfsLimits.PIECE, GfsLimits.PIECE);
      for (int i = 0; i < 50; i++) {
        int count = random.nextInt(4 * GfsLimits.BLOCK, GfsLimits.PIECE);
        assertRead(gfs, random.nextInt(LENGTH - count), count);
      }
    }
    assertThat(node.asked).containsExactly("file");
  }

  @Test
  void aFileThatTheClientCannotOpenIsNotTriedForEachRead() throws IOException {
    Files.delete(replica);
    assertThat(askedByTwoReads("on")).containsExactly("file", "verified bytes", "bytes");
  }

  @Test
  void aBadBlockIsReadByTheChunkserver_5_2() throws IOException {
    byte[] rotten = content.clone();
    rotten[GfsLimits.PIECE] ^= 1; // In the last block that the read touches.
    Files.write(replica, rotten);
    assertThat(askedByTwoReads("on")).containsExactly("file", "verified bytes", "bytes");
  }

  @Test
  void aFileThatIsCutAfterItsChecksumsCameIsReadByTheChunkserver() throws IOException {
    try (Gfs gfs = connect("on")) {
      assertRead(gfs, 0, GfsLimits.PIECE);
      Files.write(replica, Arrays.copyOf(content, GfsLimits.PIECE - 1));
      assertRead(gfs, 0, GfsLimits.PIECE);
    }
    assertThat(node.asked).containsExactly("file", "verified bytes");
  }

  @Test
  void aChunkserverOnAnotherMachineIsAskedForBytes() {
    node.onThisMachine = false;
    assertThat(askedByTwoReads("on")).containsExactly("bytes", "bytes");
  }

  @Test
  void whileADiskHoldsAllThreadsOtherReplicasAreReadThroughTheirChunkservers() {
    node.servers.add(new Address("n2", "127.0.0.1", 2, GfsActors.CHUNK_SERVER));
    CompletableFuture<Void> disk = new CompletableFuture<>();
    var threads = DispatcherSelector.fromConfig("troupe.gfs.client.file-dispatcher");
    for (int thread = 0; thread < 4; thread++) {
      KIT.system().dispatchers().lookup(threads).execute(disk::join);
    }
    try {
      assertThat(askedByTwoReads("on, server-wait = 2s")).containsExactly("file", "bytes", "bytes");
    } finally {
      disk.complete(null);
    }
  }

  @Test
  void theSettingTurnsThemOff() {
    assertThat(askedByTwoReads("off")).containsExactly("bytes", "bytes");
  }

  @Test
  void aScanTakesAllFromTheFileWithoutACopy() {
    try (Gfs gfs = connect("on")) {
      assertScan(gfs);
      gfs.scan(FILE, 0, LENGTH, bytes -> assertThat(bytes.isDirect()).isTrue())
          .toCompletableFuture()
          .join();
    }
    assertThat(node.asked).containsExactly("file");
  }

  @Test
  void aScanThatMeetsABadBlockGoesOnThroughTheChunkserver_5_2() throws IOException {
    for (int at = 0; at < LENGTH; at += 6 * GfsLimits.BLOCK) {
      byte[] rotten = content.clone();
      rotten[at] ^= 1;
      Files.write(replica, rotten);
      node.asked.clear();
      try (Gfs gfs = connect("on")) {
        assertScan(gfs);
      }
      assertThat(node.asked).startsWith("file", "verified bytes");
    }
  }

  @Test
  void whatAScansReaderThrowsIsNotBlamedOnTheFile() {
    try (Gfs gfs = connect("on")) {
      var scan = gfs.scan(FILE, 0, LENGTH, ByteBuffer.allocate(1)::put).toCompletableFuture();
      assertThatThrownBy(scan::join).hasCauseInstanceOf(BufferOverflowException.class);
      assertScan(gfs);
    }
    assertThat(node.asked).containsExactly("file");
  }

  @Test
  void aSlowReaderIsNotTakenForAHangingDisk() {
    try (Gfs gfs = connect("on, server-wait = 2s")) {
      gfs.scan(FILE, 0, LENGTH, bytes -> LockSupport.parkNanos(bytes.remaining() * 800L))
          .toCompletableFuture()
          .join();
    }
    assertThat(node.asked).containsExactly("file");
  }

  private void assertScan(Gfs gfs) {
    ByteBuffer seen = ByteBuffer.allocate(LENGTH);
    gfs.scan(FILE, 5, LENGTH, seen::put).toCompletableFuture().join();
    assertThat(seen.flip()).isEqualTo(ByteBuffer.wrap(content, 5, LENGTH - 5));
  }

  private List<String> askedByTwoReads(String setting) {
    try (Gfs gfs = connect(setting)) {
      assertRead(gfs, 1, GfsLimits.PIECE);
      assertRead(gfs, 1, GfsLimits.PIECE);
    }
    return node.asked;
  }

  private Gfs connect(String setting) {
    ClientSettings settings =
        ClientSettings.of(
            ConfigFactory.parseString(
                    "troupe.gfs.client { server-wait = 1h, local-reads = %s }".formatted(setting))
                .withFallback(ConfigFactory.defaultReference()));
    return Gfs.connect(
        KIT.system(),
        new GfsClientWorld(node, NodeClock.system(), new Random(), settings, List.of(MASTER)));
  }

  private void assertRead(Gfs gfs, int offset, int count) {
    byte[] read = gfs.readAt(FILE, offset, count).toCompletableFuture().join().toArray();
    assertThat(Arrays.mismatch(read, Arrays.copyOfRange(content, offset, offset + count)))
        .isEqualTo(-1);
  }

  private final class Node implements Network {
    final List<String> asked = new CopyOnWriteArrayList<>();
    final List<Address> servers =
        new CopyOnWriteArrayList<>(List.of(MASTER.of(GfsActors.CHUNK_SERVER)));
    boolean onThisMachine = true;
    private ActorRef<Object> client;

    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      client = receiver.unsafeUpcast();
      return new Address("client", "", 0, actor);
    }

    @Override
    public void unregister(String actor) {}

    @Override
    public boolean isOnThisMachine(Address process) {
      return onThisMachine;
    }

    @Override
    public void send(Address to, KryoMessage message) {
      if (message instanceof GfsMessage.Locate ask) {
        var place = new ChunkPlace(0, 0x46, 1, servers, false, List.of(), null);
        client.tell(new GfsMessage.Places(ask.id(), FILE, List.of(place)));
      } else if (message instanceof GfsMessage.Read read) {
        client.tell(answer(read));
      }
    }

    private GfsMessage answer(GfsMessage.Read read) {
      if (read.opensFiles()) {
        asked.add("file");
        int[] sums = Checksums.ofBlocks(content, LENGTH);
        return new GfsMessage.ReplicaFile(read.id(), folder.toString(), LENGTH, sums);
      }
      asked.add(read.verifies() ? "bytes" : "verified bytes");
      int from = (int) read.offset();
      return new GfsMessage.Bytes(
          read.id(), Arrays.copyOfRange(content, from, from + read.most()), LENGTH, false);
    }
  }
}
