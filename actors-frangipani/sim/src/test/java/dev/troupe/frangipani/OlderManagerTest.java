package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.frangipani.lock.LockServer;
import dev.troupe.frangipani.petal.Hints;
import dev.troupe.frangipani.petal.PetalManager;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.PetalStatus;
import dev.troupe.net.NodeWorld;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.JournalCopy;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The masters return to an older copy of their journal, and Petal's servers do not. */
class OlderManagerTest {
  private static final List<String> SERVERS = List.of("n1", "n2", "n3");
  private static final FrangipaniSettings SETTINGS =
      FrangipaniSettings.of(
          ConfigFactory.parseString(
                  "troupe.frangipani { journal-plugin = \"\", snapshot-plugin = \"\" }")
              .withFallback(FrangipaniWorld.SETTINGS.nodeConfig())
              .withFallback(ConfigFactory.load()));

  private final Sim sim = Sim.seeded(1, FrangipaniWorld.SETTINGS);
  private final Map<String, SimulatedDisk> disks = new TreeMap<>();
  private final Map<String, PetalStatus> statuses = new TreeMap<>();
  private FrangipaniClient client;
  private JournalCopy later;

  private static NodeWorld world(SimNodeContext node) {
    SimulatedNetwork network = new SimulatedNetwork(node);
    return new NodeWorld(
        network,
        network,
        node.random(),
        () -> List.of(SimulatedNetwork.address("masters", ""), SimulatedNetwork.address("n2", "")));
  }

  private void addNodes() {
    sim.node(
        "masters",
        node ->
            Behaviors.setup(
                context -> {
                  NodeWorld world = world(node);
                  context.spawnAnonymous(
                      PetalManager.create(SETTINGS.petal(), world.network(), () -> 3));
                  context.spawnAnonymous(
                      LockServer.create(
                          SETTINGS.lock(), world, Hints.NONE, Runnable::run, status -> {}));
                  return Behaviors.empty();
                }));
    for (String name : SERVERS) {
      disks.put(name, new SimulatedDisk(disks.size() + 1));
      sim.node(
          name,
          node ->
              PetalServer.create(
                  SETTINGS.petal(),
                  world(node),
                  () -> disks.get(name).open(node.files()),
                  status -> statuses.put(name, status)));
    }
    sim.node(
        "w",
        node ->
            Behaviors.<Runnable>setup(
                context -> {
                  client =
                      FrangipaniClient.mount(
                          context.getSystem(), SETTINGS, world(node), Hints.NONE);
                  return Behaviors.receiveMessage(
                      work -> {
                        work.run();
                        return Behaviors.same();
                      });
                }));
  }

  /** After the copy n1 misses a write, and a snapshot comes and goes. Then all stop. */
  @BeforeEach
  void twoJournals() {
    addNodes();
    append("old");
    JournalCopy older = new JournalCopy(sim.node("masters"));
    sim.node("n1").crash();
    on(fs -> fs.snapshot("backup"));
    append(" new");
    on(fs -> fs.deleteSnapshot("backup"));
    on(FrangipaniClient::unmount);
    sim.runFor(Duration.ofSeconds(1));
    sim.nodes().forEach(node -> node.crash());
    later = new JournalCopy(sim.node("masters"));
    older.restore();
  }

  @AfterEach
  void end() {
    sim.close();
  }

  private <T> T on(Function<FrangipaniClient, CompletionStage<T>> work) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    CompletableFuture<T> result = turn.thenCompose(now -> work.apply(client));
    sim.node("w").tell((Runnable) () -> turn.complete(null));
    sim.runUntil("the call ends", result::isDone, FrangipaniWorld.LIMIT);
    return result.join();
  }

  private void append(String text) {
    OpenFile file = on(fs -> fs.open("/f", Scene.READ_WRITE, 0644));
    on(fs -> fs.append(file, UTF_8.encode(text)).thenCompose(end -> fs.close(file)));
    on(FrangipaniClient::sync);
    sim.runFor(Duration.ofSeconds(1));
  }

  private void restart(String... nodes) {
    for (String node : nodes) {
      sim.node(node).crash();
      sim.node(node).restart();
    }
    sim.runFor(Duration.ofSeconds(2));
  }

  private void assertRefused() {
    long commits = disks.get("n2").commits;
    restart("masters", "n1", "n2", "n3");
    assertThat(disks.get("n2").commits).as("writes to the newer blocks").isEqualTo(commits);
    assertThat(statuses.values())
        .allSatisfy(it -> assertThat(it.failure()).contains("older than the blocks on n2, n3"));
  }

  private void assertWhole() {
    restart("w");
    String text = on(fs -> Scene.read(fs, "/f"));
    assertThat(text).isEqualTo("old new");
    assertThat(statuses.values()).allMatch(it -> it.failure().isEmpty());
  }

  @Test
  void nothingIsOverwrittenAndTheLaterJournalFindsAll() {
    assertRefused();
    later.restore();
    restart("masters");
    assertWhole();
  }

  @Test
  void serversThatWereAwayAreAheadEvenOfAHigherEpoch() {
    for (int i = 0; i < 10; i++) {
      restart("masters", "n1");
    }
    assertThat(statuses.get("n1").map().epoch()).isGreaterThan(disks.get("n2").epoch);
    assertRefused();
  }

  @Test
  void anAcceptedOlderMapShowsTheLatestBlocks() {
    disks.put("n1", new SimulatedDisk(4));
    disks.values().forEach(disk -> disk.epoch = 0);
    restart("masters", "n1", "n2", "n3");
    assertWhole();
  }
}
