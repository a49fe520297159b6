package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.master.MasterNode;
import dev.troupe.gfs.master.Peers;
import dev.troupe.gfs.master.Setup;
import dev.troupe.gfs.master.log.Standby;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.net.sim.WatchedNetwork;
import dev.troupe.testkit.sim.Sim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What requests share on their way to the master and back: messages and confirmations. */
class MasterBatchesTest {
  private static final Address MASTER = SimulatedNetwork.address("master", GfsActors.MASTER);
  private static final int MANY = 200;

  private final Sim sim = Sim.seeded(1);
  private final List<KryoMessage> sent = new ArrayList<>();
  private final List<Runnable> unconfirmed = new ArrayList<>();
  private final List<CompletableFuture<?>> calls = new ArrayList<>();
  private boolean confirms = true;

  private record Calls(int count, BiFunction<Gfs, Integer, CompletionStage<?>> call) {}

  private void whenConfirmed(Runnable action) {
    if (confirms) {
      action.run();
    } else {
      unconfirmed.add(action);
    }
  }

  private void start(String settings) {
    Config config = ConfigFactory.parseString(settings).withFallback(ConfigFactory.load());
    GfsSettings gfs = GfsSettings.of(config);
    sim.node(
        "master",
        world -> {
          SimulatedNetwork network = new SimulatedNetwork(world);
          return MasterNode.withOwnStandby(
              new Setup(
                  gfs,
                  watched(network),
                  network,
                  world.random(),
                  now -> {},
                  Peers.NONE,
                  this::whenConfirmed),
              Standby.create(gfs, world.random()));
        });
    sim.node(
        "client",
        world ->
            Behaviors.<Calls>setup(
                context -> {
                  SimulatedNetwork network = new SimulatedNetwork(world);
                  Gfs client =
                      Gfs.connect(
                          context.getSystem(),
                          new GfsClientWorld(
                              watched(network),
                              network,
                              world.random(),
                              ClientSettings.of(config),
                              List.of(MASTER)));
                  return Behaviors.receiveMessage(some -> call(client, some));
                }));
    sim.runFor(Duration.ofSeconds(1));
  }

  private Behavior<Calls> call(Gfs client, Calls some) {
    for (int i = 0; i < some.count(); i++) {
      calls.add(some.call().apply(client, i).toCompletableFuture());
    }
    return Behaviors.same();
  }

  private WatchedNetwork watched(SimulatedNetwork network) {
    return new WatchedNetwork(network, (to, message) -> sent.add(message));
  }

  private void run(int count, BiFunction<Gfs, Integer, CompletionStage<?>> call) {
    calls.clear();
    sent.clear();
    sim.node("client").tell(new Calls(count, call));
    sim.runFor(Duration.ofSeconds(1));
    assertThat(calls).hasSize(count);
  }

  @AfterEach
  void close() {
    sim.close();
  }

  @Test
  void requestsAndAnswersThatAreReadyTogetherShareMessages() {
    start("");
    run(MANY, (gfs, i) -> gfs.mkdirs("/a" + i));

    run(MANY, (gfs, i) -> gfs.stat("/a" + i));

    assertThat(sent).hasSizeLessThan(MANY / 2);
    for (int i = 0; i < MANY; i++) {
      assertThat(((FileStatus) calls.get(i).getNow(null)).path()).isEqualTo("/a" + i);
    }
  }

  @Test
  void aListingTravelsAsRowsAndSaysWhatStatDoes() {
    start("");
    run(1, (gfs, i) -> gfs.mkdirs("/a/folder"));
    run(1, (gfs, i) -> gfs.writeString("/a/ü", ""));
    run(1, (gfs, i) -> gfs.setOwner("/a/ü", "ada", "staff"));
    run(2, (gfs, i) -> gfs.stat(i == 0 ? "/a/folder" : "/a/ü"));
    List<?> each = calls.stream().map(call -> call.getNow(null)).toList();

    run(1, (gfs, i) -> gfs.list("/a"));

    assertThat(calls.get(0).getNow(null)).isEqualTo(each);
    assertThat(sent).anyMatch(GfsMessage.Rows.class::isInstance);
  }

  @Test
  void aCallFailsAtOnceWhenItsClientIsClosed() {
    start("");
    confirms = false;
    run(
        1,
        (gfs, i) -> {
          CompletionStage<?> open = gfs.stat("/");
          gfs.close();
          return open;
        });

    assertThat(calls.get(0)).isCompletedExceptionally();
  }

  @Test
  void aClientThatIsClosedStillSendsWhatWaits() {
    start("");
    run(MANY, (gfs, i) -> gfs.mkdirs("/a" + i));

    run(
        1,
        (gfs, i) -> {
          CompletionStage<?> last = gfs.mkdirs("/last");
          gfs.close();
          return last;
        });

    assertThat(sent).anyMatch(GfsMessage.MakeFolder.class::isInstance);
  }

  @Test
  void aReadIsAnsweredOnlyAfterAConfirmation() {
    start("");
    confirms = false;

    run(1, (gfs, i) -> gfs.stat("/"));

    assertThat(calls.get(0)).isNotDone();
    assertThat(unconfirmed).hasSize(1);
  }

  @Test
  void aChangeNeedsNoConfirmationBesideItsWrite() {
    start("");
    confirms = false;

    run(1, (gfs, i) -> gfs.mkdirs("/a"));

    assertThat(calls.get(0)).isCompleted();
    assertThat(unconfirmed).isEmpty();
  }
}
