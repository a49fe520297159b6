package dev.troupe.gfs;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.disk.FolderFiles;
import dev.troupe.gfs.protocol.DataId;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import dev.troupe.net.sim.WatchedNetwork;
import java.io.IOException;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All of GFS in an application's own ActorSystem, as the manual has it, over a real data lane. */
class EmbeddedGfsTest {

  private static final WriteOptions ALONE = WriteOptions.create().withReplication(1);

  @TempDir static Path folder;

  private static ActorTestKit kit;
  private static ActorSystem<?> system;
  private static DataLane lane;
  private static DataLane clientLane;
  private static Gfs gfs;

  @BeforeAll
  static void start() throws IOException {
    Config own =
        ConfigFactory.parseString(
            """
            pekko.persistence.journal.plugin = "troupe.journal"
            pekko.persistence.snapshot-store.plugin = "troupe.snapshot-store"
            troupe.journal.dir = "%s"
            troupe.gfs { replication = 1, chunkserver.kept-free = 0 }
            """
                .formatted(Files.createDirectory(folder.resolve("journal"))));
    kit = ActorTestKit.create(own.withFallback(ConfigFactory.defaultReference()).resolve());
    system = kit.system();
    lane = DataLane.open(system, LaneSettings.server("n1", "127.0.0.1", 0));
    Address node = serve(system, lane, folder.resolve("chunks"));
    clientLane = DataLane.open(system, LaneSettings.client("a-client"));
    gfs = Gfs.connect(system, clientLane, List.of(node));
  }

  /** A new client, which has met no bad file yet. Without local reads it uses the socket. */
  private static Gfs reader(boolean local) {
    ClientSettings settings =
        ClientSettings.of(
            ConfigFactory.parseString("troupe.gfs.client.local-reads = " + local)
                .withFallback(system.settings().config()));
    List<Address> nodes = List.of(lane.address(GfsActors.MASTER));
    return Gfs.connect(
        system,
        new GfsClientWorld(clientLane, NodeClock.system(), new SecureRandom(), settings, nodes));
  }

  /** A master and a chunkserver. */
  private static Address serve(ActorSystem<?> system, Network network, Path chunks)
      throws IOException {
    Config config = system.settings().config();
    ChunkServerSettings settings = ChunkServerSettings.of(config);
    var disk =
        system
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("troupe.gfs.chunkserver.disk-dispatcher"));
    system.systemActorOf(
        Master.create(GfsSettings.of(config), network, NodeClock.system(), new SecureRandom()),
        "master",
        Props.empty());
    system.systemActorOf(
        ChunkServer.create(
            settings,
            network,
            NodeClock.system(),
            new SecureRandom(),
            FolderFiles.of(Files.createDirectories(chunks), settings.openFiles()),
            disk,
            status -> {}),
        "chunkserver",
        Props.empty());
    Address server = lane.address(GfsActors.CHUNK_SERVER);
    // Once more each moment, as the chunkserver may not be there yet.
    system
        .scheduler()
        .scheduleWithFixedDelay(
            Duration.ZERO,
            Duration.ofMillis(50),
            () -> network.send(server, new GfsMessage.MasterAt(lane.address(GfsActors.MASTER))),
            system.executionContext());
    return server;
  }

  @AfterAll
  static void stop() {
    gfs.close();
    clientLane.close();
    kit.shutdownTestKit();
    lane.close();
  }

  private static ByteString read(Source<ByteString, ?> bytes) {
    return await(bytes.runFold(ByteString.emptyByteString(), ByteString::concat, system));
  }

  @Test
  void whatIsWrittenIsReadInWholeAndInPart() {
    byte[] bytes = new byte[3 * GfsLimits.PIECE + 17];
    new Random(1).nextBytes(bytes);
    ByteString all = ByteString.fromArray(bytes);
    WriteOptions small = ALONE.withChunkSize(GfsLimits.PIECE + 100);

    FileStatus file = await(Source.single(all).runWith(gfs.write("/a/b", small), system));

    assertThat(file.length()).isEqualTo(bytes.length);
    assertThat(file.chunks()).isEqualTo(3);
    assertThat(read(gfs.read("/a/b"))).isEqualTo(all);
    int from = GfsLimits.PIECE - 3;
    assertThat(read(gfs.read("/a/b", from, 1000))).isEqualTo(all.slice(from, from + 1000));
    assertThat(read(gfs.read("/a/b", bytes.length + 5L, 10)).size()).isZero();
    assertThat(await(gfs.locations("/a/b")))
        .extracting(FileChunk::nodes)
        .containsOnly(List.of("n1"));
  }

  private Gfs over(Network network) {
    ClientSettings settings = ClientSettings.of(system.settings().config());
    List<Address> nodes = List.of(lane.address(GfsActors.MASTER));
    return Gfs.connect(
        system,
        new GfsClientWorld(network, NodeClock.system(), new SecureRandom(), settings, nodes));
  }

  @Test
  void aCallFailsIfTheNetworkThrows() {
    Gfs client =
        over(
            new WatchedNetwork(
                clientLane,
                (to, ask) -> {
                  throw new IllegalStateException("no network");
                }));

    assertThat(client.stat("/"))
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withMessageContaining("the client was closed");
  }

  @Test
  void aReaderAsksTheMasterOnce() {
    await(gfs.writeString("/once", "text"));
    Set<Class<?>> asked = ConcurrentHashMap.newKeySet();
    Gfs reader = over(new WatchedNetwork(clientLane, (to, ask) -> asked.add(ask.getClass())));

    assertThat(await(reader.readString("/once"))).isEqualTo("text");

    assertThat(asked).containsOnly(GfsMessage.Stat.class, GfsMessage.Read.class);
    reader.close();
  }

  @Test
  void aFileThatCameInAnyPartsIsReadAtAnyOffset() {
    Random random = new Random(2);
    byte[] bytes = new byte[5 * GfsLimits.PIECE + 17];
    random.nextBytes(bytes);
    ByteString all = ByteString.fromArray(bytes);
    List<ByteString> parts = new ArrayList<>();
    for (int at = 0; at < bytes.length; at += parts.get(parts.size() - 1).size()) {
      parts.add(all.slice(at, at + random.nextInt(2 + at)));
    }
    WriteOptions small = ALONE.withChunkSize(2L * GfsLimits.PIECE + 100);
    FileStatus file = await(Source.from(parts).runWith(gfs.write("/at", small), system));

    List<Gfs> readers = List.of(reader(true), reader(false));
    for (int length : new int[] {0, 1, 1000, GfsLimits.PIECE, bytes.length}) {
      for (int from : new int[] {0, 2 * GfsLimits.PIECE - 1, bytes.length - 5, bytes.length + 5}) {
        for (Gfs reader : readers) {
          ByteString read = await(reader.readAt(file, from, length));
          ByteBuffer scanned = ByteBuffer.allocate(length);
          await(reader.scan(file, from, length, scanned::put));
          // What this scan does to its buffers must not reach bytes that were read before.
          await(reader.scan(file, 0, bytes.length, piece -> piece.put(new byte[piece.limit()])));

          byte[] expected = all.drop(from).take(length).toArray();
          assertThat(read.toArray()).isEqualTo(expected);
          assertThat(scanned.flip()).isEqualTo(ByteBuffer.wrap(expected));
        }
      }
    }
    assertRefused(gfs.readAt(await(gfs.stat("/")), 0, 1), Refusal.IS_A_FOLDER);
    assertRefused(gfs.scan(await(gfs.stat("/")), 0, 1, piece -> {}), Refusal.IS_A_FOLDER);
    assertThatThrownBy(
            gfs.scan(file, 0, bytes.length, ByteBuffer.allocate(1)::put).toCompletableFuture()
                ::join)
        .hasCauseInstanceOf(BufferOverflowException.class);
    assertRefused(gfs.list("/at/below"), Refusal.NOT_A_FOLDER);
  }

  @Test
  void aReaderOnTheChunkserversMachineGetsNoBytesThroughTheSocket() {
    ByteString bytes = ByteString.fromArray(new byte[2 * GfsLimits.PIECE]);
    await(Source.single(bytes).runWith(gfs.write("/near", ALONE), system));
    long before = clientLane.counters().bytesIn();

    assertThat(read(reader(true).read("/near")).size()).isEqualTo(bytes.size());
    assertThat(clientLane.counters().bytesIn() - before).isLessThan(GfsLimits.BLOCK);
    assertThat(read(reader(false).read("/near")).size()).isEqualTo(bytes.size());
    assertThat(clientLane.counters().bytesIn() - before).isGreaterThan(bytes.size());
  }

  @Test
  void appendsFailWhenTheirClientIsClosed() {
    Gfs closed = reader(true);
    closed.close();
    assertRefused(
        closed.append("/closed", ByteString.fromString("in the mailbox")), Refusal.FAILED);
    assertRefused(closed.append("/closed", ByteString.fromString("afterwards")), Refusal.FAILED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void aReaderThatGetsABadBlockHasTheChunkserverFindIt_5_2(boolean local) throws IOException {
    Gfs reader = reader(local);
    String path = "/rotten-" + local;
    byte[] bytes = new byte[GfsLimits.PIECE];
    var source = Source.single(ByteString.fromArray(bytes));
    FileStatus file = await(source.runWith(gfs.write(path, ALONE), system));
    String handle = await(gfs.locations(path)).get(0).handle();
    bytes[GfsLimits.PIECE - 1] = 1;
    Files.write(folder.resolve("chunks").resolve(handle + ".chunk"), bytes);

    assertThatThrownBy(() -> await(reader.readAt(file, 0, GfsLimits.PIECE)))
        .hasMessageContaining("block 15 is not what was written");
    int good = GfsLimits.PIECE - GfsLimits.BLOCK;
    assertThat(await(reader.readAt(file, 0, good)).toArray()).isEqualTo(new byte[good]);
  }

  /** The master answers with at most 500 at a time. */
  @Test
  void aFolderAndAFileAreListedInParts() {
    await(Source.range(1000, 1599).mapAsync(64, name -> gfs.mkdirs("/parts/" + name)).run(system));
    List<FileStatus> all = await(gfs.list("/parts"));
    assertThat(all).hasSize(600);
    assertThat(await(gfs.list("/parts", "", 2))).isEqualTo(all.subList(0, 2));
    assertThat(await(gfs.list("/parts", "1009", 550))).isEqualTo(all.subList(10, 560));
    assertThat(await(gfs.list("/parts", "1597", 9))).isEqualTo(all.subList(598, 600));

    ByteString bytes = ByteString.fromArray(new byte[4 * GfsLimits.BLOCK + 1]);
    WriteOptions small = ALONE.withChunkSize(GfsLimits.BLOCK);
    await(Source.single(bytes).runWith(gfs.write("/chunks", small), system));
    List<FileChunk> chunks = await(gfs.locations("/chunks"));
    assertThat(await(gfs.locations("/chunks", 1, 2))).isEqualTo(chunks.subList(1, 3));
    assertThat(await(gfs.locations("/chunks", 4, 9))).isEqualTo(chunks.subList(4, 5));
    assertThat(await(gfs.locations("/chunks", 9, 1))).isEmpty();
  }

  @Test
  void aStreamThatFailsLeavesNoFile() {
    Source<ByteString, ?> broken =
        Source.single(ByteString.fromString("begun"))
            .concat(Source.failed(new IOException("the source is gone")));
    assertThatThrownBy(() -> await(broken.runWith(gfs.write("/broken", ALONE), system)))
        .hasRootCauseMessage("the source is gone");
    assertRefused(gfs.stat("/broken"), Refusal.NOT_FOUND);
  }

  @Test
  void anEmptyFileIsAFile() {
    await(Source.<ByteString>empty().runWith(gfs.write("/empty", ALONE), system));
    assertThat(await(gfs.stat("/empty")).length()).isZero();
    assertThat(read(gfs.read("/empty")).size()).isZero();
    assertRefused(
        Source.<ByteString>empty().runWith(gfs.write("/empty", ALONE), system),
        Refusal.ALREADY_EXISTS);
  }

  @Test
  void recordsComeBackEachOnce_3_3() {
    List<ByteString> records =
        IntStream.range(0, 500).mapToObj(i -> ByteString.fromString("record " + i)).toList();
    await(
        Source.from(records)
            .mapAsync(64, record -> gfs.append("/log", record))
            .runWith(Sink.ignore(), system));
    assertThat(await(gfs.records("/log").runWith(Sink.seq(), system))).isEqualTo(records);
    assertRefused(gfs.read("/log").runWith(Sink.ignore(), system), Refusal.BAD_REQUEST);
    assertRefused(
        gfs.append("/log", ByteString.fromArray(new byte[RecordFormat.MAX + 1])),
        Refusal.BAD_REQUEST);
  }

  @Test
  void recordsGoToThePathThatWasGivenThoughTheFileWasRenamedOrDeleted() {
    await(gfs.append("/rotated", ByteString.fromString("one")));
    await(gfs.rename("/rotated", "/rotated.1", false));
    await(gfs.append("/rotated", ByteString.fromString("two")));
    assertThat(records("/rotated.1")).containsExactly("one");
    assertThat(records("/rotated")).containsExactly("two");

    await(gfs.delete("/rotated", false));
    await(gfs.append("/rotated", ByteString.fromString("three")));
    assertThat(records("/rotated")).containsExactly("three");

    await(gfs.rename("/rotated.1", "/rotated", true));
    await(gfs.append("/rotated", ByteString.fromString("four")));
    assertThat(records("/rotated")).containsExactly("one", "four");
  }

  /** Else each step would have a thread started for it alone, on small machines. */
  @Test
  void stepsThatFollowAnAnswerAreDoneOnTheDispatcher() {
    String caller = Thread.currentThread().getName(); // if the answer is there already
    String made = await(gfs.mkdirs("/steps").thenApply(done -> Thread.currentThread().getName()));
    String listed = await(gfs.list("/steps").thenApply(all -> Thread.currentThread().getName()));
    assertThat(List.of(made, listed))
        .allMatch(name -> name.contains("dispatcher") || name.equals(caller));
  }

  private static List<String> records(String path) {
    return await(gfs.records(path).map(ByteString::utf8String).runWith(Sink.seq(), system));
  }

  @Test
  void foldersAreMadeListedRenamedAndDeleted() {
    await(gfs.mkdirs("/f/one/two"));
    await(gfs.rename("/f/one", "/f/1", false));
    assertThat(await(gfs.list("/f"))).extracting(FileStatus::path).containsExactly("/f/1");
    assertRefused(gfs.delete("/f", false), Refusal.NOT_EMPTY);
    await(gfs.delete("/f", true));
    assertRefused(gfs.list("/f"), Refusal.NOT_FOUND);
  }

  private static void assertRefused(CompletionStage<?> stage, Refusal why) {
    assertThatThrownBy(() -> await(stage))
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            GfsException.class, failure -> assertThat(failure.why()).isEqualTo(why));
  }

  @Test
  void aWriterThatFindsNoRoomPushesFewerPiecesAndUnderTheSameNumbers() {
    byte[] content = new byte[4 * GfsLimits.PIECE];
    new Random(5).nextBytes(content);
    FirstPushRefused network = new FirstPushRefused(4);

    try (Gfs writer = Gfs.connect(system, network, List.of(lane.address(GfsActors.MASTER)))) {
      Source.single(ByteString.fromArray(content))
          .runWith(writer.write("/crowded", ALONE), system)
          .toCompletableFuture()
          .join();
    }

    assertThat(Set.copyOf(network.pushed)).hasSize(4);
    assertThat(network.pushesBeforeFirstWrite).isEqualTo(4 + 2);
    assertThat(
            gfs.read("/crowded").runFold(ByteString.emptyByteString(), ByteString::concat, system))
        .succeedsWithin(Duration.ofSeconds(30))
        .isEqualTo(ByteString.fromArray(content));
  }

  @Test
  void anAppenderThatFindsNoRoomPushesItsRecordAgainUnderTheSameNumber() {
    FirstPushRefused network = new FirstPushRefused(1);
    ByteString record = ByteString.fromArray(new byte[2 * GfsLimits.BLOCK]);

    try (Gfs writer = Gfs.connect(system, network, List.of(lane.address(GfsActors.MASTER)))) {
      writer.append("/crowded-log", record).toCompletableFuture().join();
      writer.append("/crowded-log", record).toCompletableFuture().join();
    }

    assertThat(network.pushed).hasSize(3);
    assertThat(network.pushed.get(1)).isEqualTo(network.pushed.get(0));
    assertThat(network.pushed.get(2)).isNotEqualTo(network.pushed.get(0));
  }

  /** Refuses the first piece as a full chunkserver does; the others go to the real one. */
  private static final class FirstPushRefused implements Network {
    final List<DataId> pushed = new CopyOnWriteArrayList<>();
    private final int afterPushes;
    volatile int pushesBeforeFirstWrite;

    FirstPushRefused(int afterPushes) {
      this.afterPushes = afterPushes;
    }

    @Override
    public <M> Address register(String actor, Class<M> type, ActorRef<? super M> receiver) {
      return clientLane.register(actor, type, receiver);
    }

    @Override
    public void unregister(String actor) {
      clientLane.unregister(actor);
    }

    @Override
    public void send(Address to, KryoMessage message) {
      if (message instanceof GfsMessage.Write && pushesBeforeFirstWrite == 0) {
        pushesBeforeFirstWrite = pushed.size();
      } else if (message instanceof GfsMessage.Push push) {
        pushed.add(push.data());
        if (pushed.size() == afterPushes) {
          long first = pushed.get(0).number();
          clientLane.send(push.replyTo(), new GfsMessage.Refused(first, Refusal.BUSY, "no room"));
        }
        if (pushed.size() == 1) {
          return;
        }
      }
      clientLane.send(to, message);
    }
  }
}
