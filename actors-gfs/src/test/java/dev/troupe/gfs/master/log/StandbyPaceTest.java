package dev.troupe.gfs.master.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.GfsMessage.MakeFolder;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Master;
import dev.troupe.gfs.MasterCommand;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How often a standby reads the log that a master writes. */
class StandbyPaceTest {
  private static final Address CLIENT = SimulatedNetwork.address("node", "client");
  private static final GfsSettings SETTINGS = GfsSettings.of(ConfigFactory.load());
  private static final Duration TICK = SETTINGS.master().tick();

  private final Sim sim = Sim.seeded(1);
  private final List<LogPosition> reads = new ArrayList<>();
  private int folders;
  private CompletableFuture<Void> nextWrite = CompletableFuture.completedFuture(null);

  StandbyPaceTest() {
    sim.node("node", this::masterAndStandby);
    sim.runFor(TICK.multipliedBy(10));
    reads.clear();
  }

  private Behavior<Object> masterAndStandby(SimNodeContext world) {
    SimulatedNetwork network = new SimulatedNetwork(world);
    return Behaviors.setup(
        context -> {
          ActorRef<MasterCommand> master =
              context.spawn(Master.create(SETTINGS, network, network, world.random()), "master");
          Behavior<Standby.Command> standby =
              Standby.create(SETTINGS, world.random(), () -> nextWrite);
          context.spawn(
              Behaviors.monitor(Standby.Command.class, context.getSelf().narrow(), standby),
              "standby");
          return Behaviors.receiveMessage(
              message -> {
                if (message instanceof MakeFolder request) {
                  master.tell(new MasterCommand.Heard(request));
                } else if (message instanceof CompletableFuture<?> written) {
                  written.complete(null);
                } else if (message instanceof Standby.Read read) {
                  reads.add(read.position());
                }
                return Behaviors.same();
              });
        });
  }

  @AfterEach
  void close() {
    sim.close();
  }

  private void makeFolder() {
    folders++;
    sim.node("node").tell(new MakeFolder(CLIENT, folders, "/" + folders));
  }

  @Test
  void aLogThatStandsStillIsReadEveryFourthTick() {
    sim.runFor(TICK.multipliedBy(40));

    assertThat(reads).hasSizeBetween(9, 10);
  }

  @Test
  void aLogThatTellsOfWritesIsReadOnlyAfterOne() {
    CompletableFuture<Void> written = new CompletableFuture<>();
    nextWrite = written;
    sim.runFor(TICK.multipliedBy(10));
    reads.clear();
    makeFolder();
    sim.runFor(TICK.multipliedBy(40));
    assertThat(reads).isEmpty();

    nextWrite = new CompletableFuture<>();
    sim.node("node").tell(written);
    sim.runFor(TICK.multipliedBy(40));
    assertThat(reads).hasSize(1);
  }

  @Test
  void aLogThatGrowsAgainIsReadEveryTick() {
    sim.every(TICK.dividedBy(2), this::makeFolder);
    sim.runFor(TICK.multipliedBy(40));

    assertThat(reads).hasSizeBetween(34, 40);
    assertThat(reads.get(reads.size() - 1).state().names().folders()).isGreaterThan(folders - 5);
  }
}
