package dev.troupe.gfs.master.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.HeapRules;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.gfs.MasterWorld;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.metadata.Checkpoint;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.protocol.AttributeMessage;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.JournalProtocol.ReplayedMessage;
import org.apache.pekko.persistence.SnapshotProtocol.LoadSnapshotResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the master writes before and after an upgrade, and what a start reads back (§2.6.3). */
class CheckpointsTest {
  private static final Address CLIENT = SimulatedNetwork.address("master", "client");
  private static final GfsSettings SETTINGS =
      GfsSettings.of(
          ConfigFactory.parseString(
                  "troupe.gfs.master { snapshot-events = 20, checkpoint-piece = 256, keep-deleted = 1h }")
              .withFallback(ConfigFactory.load()));

  private record Check(Consumer<OperationLog> question) {}

  private final Sim sim = Sim.seeded(1);
  private final TreeMap<Long, Answer> answers = new TreeMap<>();
  private final List<Object> seen = new ArrayList<>();
  private long lastId;
  private int folders;

  CheckpointsTest() {
    sim.node(
        "master",
        world -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          world
              .network()
              .register(
                  "client",
                  message ->
                      MasterWorld.unbundle(message).forEach(one -> answers.put(one.id(), one)));
          return node(
              MasterNode.withOwnStandby(
                  new Setup(
                      SETTINGS,
                      network,
                      network,
                      world.random(),
                      now -> {},
                      Peers.NONE,
                      Runnable::run),
                  Standby.create(SETTINGS, world.random())));
        });
  }

  private Behavior<Object> node(Behavior<MasterCommand> behavior) {
    return Behaviors.setup(
        context -> {
          ActorRef<MasterCommand> master = context.spawn(behavior, "master");
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof MasterRequest request) {
                  master.tell(new MasterCommand.Heard(request));
                } else if (message instanceof Check check) {
                  check.question().accept(new OperationLog(context));
                } else {
                  seen.add(message);
                }
                return Behaviors.same();
              });
        });
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private Answer ask(LongFunction<MasterRequest> request) {
    long id = ++lastId;
    sim.node("master").tell(request.apply(id));
    sim.runUntil("an answer", () -> answers.containsKey(id), Duration.ofSeconds(20));
    return answers.get(id);
  }

  @Test
  void aCheckpointWithoutTheTableOfMetadataOpens() {
    Metadata state = Metadata.EMPTY.after(new GfsEvent.FolderMade("/a"), 1);
    List<Checkpoint.Piece> pieces = new ArrayList<>();
    Checkpoint.pieces(state, 256).forEachRemaining(pieces::add);
    List<Integer> rows = Checkpoint.of(state, pieces.size()).rows().subList(0, 9);
    Checkpoint old = new Checkpoint(pieces.size(), rows, List.of(), List.of(), 0, 0, List.of());
    assertThat(old.state(pieces).names().folders()).isOne();
  }

  private void makeFolders(int count) {
    for (int i = 0; i < count; i++) {
      String path = "/many/" + Integer.toHexString(++folders * 1_000_003).repeat(20);
      assertThat(ask(id -> new MakeFolder(CLIENT, id, path))).isInstanceOf(Done.class);
    }
  }

  private List<Object> check(Consumer<OperationLog> question) {
    seen.clear();
    sim.node("master").tell(new Check(question));
    sim.runFor(Duration.ofMillis(100));
    return List.copyOf(seen);
  }

  /** Null if there is none. */
  private Object snapshot(String id, long to) {
    var found = ((LoadSnapshotResult) check(log -> log.load(id, 0, to)).get(0)).snapshot();
    return found.isEmpty() ? null : found.get().snapshot();
  }

  private List<GfsEvent> events() {
    return check(log -> log.replay(1)).stream()
        .filter(ReplayedMessage.class::isInstance)
        .map(one -> (GfsEvent.Batch) ((ReplayedMessage) one).persistent().payload())
        .flatMap(batch -> batch.events().stream())
        .toList();
  }

  private void restartAndFindAll() {
    sim.node("master").crash();
    sim.node("master").restart();
    Answer sum = ask(id -> new AttributeMessage.Summarize(CLIENT, id, "/many"));
    assertThat(((AttributeMessage.Summary) sum).content().folders()).isEqualTo(folders + 1);
  }

  @Test
  void theMasterAnswersDuringACheckpointAndMayCrashInIt() {

    sim.node("master").disk().slow(Duration.ofMillis(20), Duration.ofMillis(20));
    makeFolders(25);
    assertThat(snapshot(OperationLog.PIECES, Long.MAX_VALUE)).isNotNull();
    assertThat(snapshot(OperationLog.CHECKPOINTS, Long.MAX_VALUE)).isNull();
    restartAndFindAll();

    sim.node("master").disk().heal();
    makeFolders(79);
    sim.runFor(Duration.ofSeconds(5));
    for (int round = 0; round < 3; round++) {
      makeFolders(20);
      sim.runFor(Duration.ofSeconds(5));
    }
    assertThat(snapshot(OperationLog.CHECKPOINTS, Long.MAX_VALUE)).isNotNull();
    assertThat(events()).hasSizeLessThan(2 * 20);
    assertThat(snapshot(OperationLog.PIECES, OperationLog.piece(160, 0) - 1)).isNull();
    assertThat(snapshot(OperationLog.EVENTS, 159)).isNull();
    restartAndFindAll();
  }

  @Test
  void withoutItsCheckpointTheMasterDoesNotBeginWithFewerFiles() {

    makeFolders(25);
    sim.runFor(Duration.ofSeconds(5));
    check(log -> log.delete(OperationLog.CHECKPOINTS, 0, Long.MAX_VALUE));
    sim.node("master").crash();
    sim.node("master").restart();

    sim.node("master").tell(new GfsMessage.Stat(CLIENT, -1, "/"));
    sim.runFor(Duration.ofSeconds(3));
    assertThat(answers).doesNotContainKey(-1L);
  }

  @Test
  void theLimitFollowsTheHeap() {
    assertThat(HeapRules.filesFor(128L << 20)).isEqualTo(50_000);
    assertThat(HeapRules.filesFor(1L << 30) * (150L + 541)).isBetween(150L << 20, 180L << 20);
    assertThat(HeapRules.filesFor(6L << 30)).isGreaterThan(2_100_000);
  }
}
