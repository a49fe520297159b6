package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.Fsck;
import dev.troupe.frangipani.TestVolume;
import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.NodeWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernel's protocol without a kernel, on two workstations. */
class SessionTest {
  private static final String PATIENT =
      "troupe.frangipani { lock.lease = 5 m, petal { partitions = 1, heartbeat = 50 ms, down-after = 1 m } }";
  private static final int READ_LOCK = 0;
  private static final int WRITE_LOCK = 1;
  private static final int FLOCK = 1;
  private static final int WRITE_CACHE = 1;

  private static TestVolume volume;
  private static FakeKernel one;
  private static FakeKernel other;
  private long top;

  @BeforeAll
  static void start(@TempDir Path folder) {
    volume = new TestVolume(folder, PATIENT);
    one = new FakeKernel(volume.mount(), new Vfs.User(0, 0));
    other = new FakeKernel(volume.mount(), new Vfs.User(1000, 1001));
  }

  @AfterAll
  static void stop() {
    volume.close();
  }

  @BeforeEach
  void makeDirectory() {
    top = one.ask(Opcode.MKDIR, Vfs.ROOT, 0755, 0, "top" + one.unique).getLong(0);
  }

  @AfterEach
  void nothingWasLogged() {
    assertThat(one.complaints).isEmpty();
    assertThat(other.complaints).isEmpty();
  }

  @Test
  void theHandshakeTakesLocksAndNeverTheWriteBackCache() {
    ByteBuffer all = one.ask(Opcode.INIT, 0, 7, 45, 4096, -1, -1);
    assertThat(all.limit()).isEqualTo(64);
    assertThat(all.getInt(12) & 0x10402).isEqualTo(0x402);
    assertThat(one.ask(Opcode.INIT, 0, 7, 26, 4096, 2).getInt(12)).isEqualTo(2);
    assertThat(all.getInt(32)).as("DIRECT_IO_ALLOW_MMAP").isEqualTo(16);
    assertThat(one.complaints.remove(0)).contains("Linux 6.6");
  }

  @Test
  void anOrdinaryAccountOwnsWhatUserZeroOwns() {
    assertThat(one.ask(Opcode.GETATTR, Vfs.ROOT).getInt(84)).isZero();
    assertThat(other.ask(Opcode.GETATTR, Vfs.ROOT).getInt(84)).isEqualTo(1000);
    assertThat(other.ask(Opcode.GETATTR, top).getInt(84)).isEqualTo(7);
  }

  @Test
  void cachedAttributesAreInvalidatedBeforeAnotherMountChangesThem() {
    assertThat(one.ask(Opcode.GETATTR, top).getLong(0)).isPositive();
    other.create(top, "f");
    assertThat(one.invalidated).contains(top);
    assertThat(one.errno(Opcode.CREATE, top, 0302, 0644, 0L, "f")).isEqualTo(17);
  }

  @Test
  void readOnlyPagesAreDroppedAfterARevoke() throws InterruptedException {
    long writer = other.create(top, "f");
    long node = one.ask(Opcode.LOOKUP, top, "f").getLong(0);
    one.ask(Opcode.READ, node, one.ask(Opcode.OPEN, node, 0, 0).getLong(0), 0L, 4096, 0);
    one.droppedPages.clear();
    other.ask(Opcode.WRITE, node, writer, 0L, 1, 0, 0L, 0L, new byte[1]);
    assertThat(one.droppedPages.poll(2, TimeUnit.MINUTES)).isEqualTo(node);
  }

  @Test
  void writablePagesAreRecalledForAReaderAndKeepASecondWriterOut() {
    long handle = one.create(top, "f");
    long node = one.ask(Opcode.LOOKUP, top, "f").getLong(0);
    one.ask(Opcode.WRITE, node, handle, 0L, 1, 0, 0L, 0L, new byte[] {1});
    one.ask(Opcode.READ, node, handle, 0L, 4096, 0);
    one.whileNotified =
        () -> {
          one.whileNotified = () -> {};
          one.ask(Opcode.READ, node, handle, 4096L, 4096, 0); // a fault locks a page in the way
          one.ask(Opcode.WRITE, node, handle, 0L, 2, WRITE_CACHE, 0L, 0L, new byte[] {7, 7});
        };
    long reader = other.ask(Opcode.OPEN, node, 0, 0).getLong(0);
    assertThat(other.ask(Opcode.READ, node, reader, 0L, 9, 2).array()).containsExactly(7);
    assertThat(other.errno(Opcode.OPEN, node, 2, 0)).isEqualTo(16);
    assertThat(other.complaints.remove(0)).contains("through a mapping");
    one.ask(Opcode.RELEASE, node, handle);
    other.ask(Opcode.OPEN, node, 2, 0);
  }

  @Test
  void theKernelHasTheSizeOfAnOutgrownFileBeforeItGetsALock() {
    long lock = one.create(top, "lock");
    one.create(top, "f");
    other.ask(Opcode.WRITE, 0, other.create(top, "f"), 0L, 110, 0, 0L, 0L, new byte[110]);
    one.ask(Opcode.SETLK, 0, lock, 1L, 0L, Long.MAX_VALUE, WRITE_LOCK, 42, FLOCK);
    assertThat(one.raisedSizes).contains(110L);
  }

  @Test
  void aWriteBeyondTheHeapsShareIsKeptWithoutWaiting() {
    WriteBuffers buffers = new WriteBuffers();
    ByteBuffer all = buffers.keep(ByteBuffer.allocate(32 << 20));
    assertThat(buffers.keep(ByteBuffer.wrap(new byte[] {1, 2})))
        .isEqualTo(ByteBuffer.wrap(new byte[] {1, 2}))
        .matches(ByteBuffer::isDirect);
    buffers.release(all);
    assertThat(buffers.keep(ByteBuffer.allocate(1)).isDirect()).isFalse();
  }

  @Test
  void randomWritesAndAppendsAreReadBackOnEitherMount() {
    Random random = new Random(Long.getLong("seed", 1));
    List<FakeKernel> kernels = List.of(one, other);
    List<Long> handles = kernels.stream().map(kernel -> kernel.create(top, "f")).toList();
    ByteBuffer expected = ByteBuffer.allocate(1 << 20).limit(0);
    for (int step = 0; step < 100; step++) {
      byte[] bytes = new byte[1 + random.nextInt(9000)];
      random.nextBytes(bytes);
      int offset = random.nextInt(100_000);
      boolean appends = random.nextInt(4) == 0;
      int writer = step / 20 % 2;
      kernels
          .get(writer)
          .ask(
              Opcode.WRITE,
              0,
              handles.get(writer),
              (long) offset,
              bytes.length,
              0,
              0L,
              appends ? 02000 : 0,
              0,
              bytes);
      int at = appends ? expected.limit() : offset;
      expected.limit(Math.max(expected.limit(), at + bytes.length)).put(at, bytes);
      int reader = (step + 1) / 20 % 2;
      int from = random.nextInt(expected.limit());
      assertThat(
              kernels.get(reader).ask(Opcode.READ, 0, handles.get(reader), (long) from, 1 << 20, 2))
          .isEqualTo(expected.duplicate().position(from));
    }
  }

  @Test
  void aListingHasEachOldNameOnceWhileNamesComeAndGo() {
    List<String> expected = new ArrayList<>(List.of(".", ".."));
    for (int i = 0; i < 700; i++) {
      expected.add("öld" + i);
      one.create(top, "öld" + i);
    }
    List<String> seen = new ArrayList<>();
    long offset = 0;
    for (ByteBuffer page = list(0); page.hasRemaining(); page = list(offset)) {
      for (int at = 0; at < page.limit(); at += 24 + ((page.getInt(at + 16) + 7) & ~7)) {
        offset = page.getLong(at + 8);
        seen.add(UTF_8.decode(page.slice(at + 24, page.getInt(at + 16))).toString());
      }
      one.ask(Opcode.UNLINK, top, seen.get(seen.size() - 1));
      IntStream.range(0, 15).forEach(i -> one.create(top, "new" + one.unique));
    }
    assertThat(seen).doesNotHaveDuplicates().containsAll(expected);
  }

  private ByteBuffer list(long offset) {
    return one.ask(Opcode.READDIR, top, 0L, offset, 1000);
  }

  @Test
  void aLockIsNamedAndAwaitedUntilASignalOrAClose() {
    long handle = one.create(top, "f");
    one.ask(Opcode.SETLK, 0, handle, 1L, 5L, 9L, WRITE_LOCK, 42, 0);
    assertThat(one.ask(Opcode.GETLK, 0, handle, 2L, 0L, 5L, 0, 0, 0).getInt(20)).isEqualTo(42);
    Object[] wanted = {other.create(top, "f"), 1L, 9L, Long.MAX_VALUE, WRITE_LOCK, 43, 0};
    assertThat(other.errno(Opcode.SETLK, 0, wanted)).isEqualTo(11);
    assertThat(other.ask(Opcode.GETLK, 0, wanted).getLong(8)).isEqualTo(9);
    var interrupted = other.send(Opcode.SETLKW, 0, wanted);
    other.ask(Opcode.INTERRUPT, 0, other.unique);
    assertThat(interrupted.join().errno()).isEqualTo(4);
    var granted = other.send(Opcode.SETLKW, 0, wanted);
    one.ask(Opcode.FLUSH, 0, handle, 0L, 1L);
    assertThat(granted.join().errno()).isZero();
  }

  @Test
  void aLateReleaseLeavesTheFlockOfTheNextFileWithThatOwner() {
    long closed = one.create(top, "f");
    one.ask(Opcode.SETLK, 0, closed, 1L, 0L, Long.MAX_VALUE, READ_LOCK, 42, FLOCK);
    one.ask(Opcode.SETLK, 0, one.create(top, "f"), 1L, 0L, Long.MAX_VALUE, READ_LOCK, 42, FLOCK);
    one.ask(Opcode.RELEASE, 0, closed);
    Object[] wanted = {one.create(top, "f"), 2L, 0L, Long.MAX_VALUE, WRITE_LOCK, 43, FLOCK};
    assertThat(one.errno(Opcode.SETLK, 0, wanted)).isEqualTo(11);
  }

  @Test
  void withoutAClusterOnlyASignalToEndInterruptsACall() {
    try (DataLane lane = DataLane.open(volume.system(), LaneSettings.client("alone"))) {
      FrangipaniClient client =
          FrangipaniClient.mount(volume.system(), NodeWorld.real(lane, List::of));
      FakeKernel alone = new FakeKernel(client, new Vfs.User(0, 0));
      var waiting = alone.send(Opcode.LOOKUP, Vfs.ROOT, "f");
      alone.ask(Opcode.INTERRUPT, 0, alone.unique);
      for (int check = 0; check < Replies.GRACE_CHECKS; check++) {
        alone.session.interruptWhere(thread -> true);
      }
      alone.session.interruptWhere(thread -> false);
      client.await(FrangipaniClient::status);
      assertThat(waiting).isNotDone();
      alone.session.interruptWhere(thread -> true);
      assertThat(waiting.join().errno()).isEqualTo(4);
      client.unmount();
    }
  }

  @Test
  void eachRandomRequestGetsOneReplyAndLeavesTheVolumeSound() {
    Random random = new Random(Long.getLong("seed", 1));
    FrangipaniClient client = volume.mount();
    FakeKernel kernel = new FakeKernel(client, new Vfs.User(0, 0));
    List<Long> nodes = new ArrayList<>(List.of(top, top, 0L, -1L));
    List<Opcode> opcodes =
        List.copyOf(EnumSet.complementOf(EnumSet.of(Opcode.INIT, Opcode.SETLKW, Opcode.STATFS)));
    for (int step = 0; step < 1500; step++) {
      List<Object> values =
          List.of(
              0,
              0L,
              0L,
              1L,
              2L,
              2,
              8,
              -1,
              Long.MAX_VALUE,
              0100644,
              "a",
              "b/",
              "..",
              "n".repeat(256),
              top);
      Object[] fields =
          random.ints(random.nextInt(16), 0, values.size()).mapToObj(values::get).toArray();
      Opcode opcode = opcodes.get(random.nextInt(opcodes.size()));
      FakeKernel.Reply reply =
          kernel.send(opcode, nodes.get(random.nextInt(nodes.size())), fields).join();
      assertThat(kernel.complaints).as("%s at step %s", opcode, step).isEmpty();
      if (reply.errno() == 0
          && List.of(Opcode.CREATE, Opcode.MKDIR, Opcode.SYMLINK).contains(opcode)) {
        nodes.add(reply.body().getLong(0));
      }
    }
    assertThat(nodes).hasSizeGreaterThan(6);
    assertThat(client.await(live -> new Fsck(live, blocks -> {}).check()).found()).isEmpty();
  }
}
