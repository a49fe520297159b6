package dev.troupe.tx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.node.NameLease;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Applications that are all named "shop". The first is on n2, and the coordinator on n1. */
class NameLeaseTest extends TxScene {
  private final Map<String, Transactions> shops = new HashMap<>();
  private final Map<String, ActorRef<SiteCommand>> leases = new HashMap<>();

  @BeforeEach
  void start() {
    begin("troupe.tx { time-limit = 10s, resend-interval = 200ms }");
    connect("n2");
    world.await(ask("n2"));
  }

  private void connect(String node) {
    ActorSystem<?> system = world.sim.node(node).system();
    TxSetup setup = world.setups.get(node);
    world.await(
        world.on(
            node,
            () -> {
              NameLease lease = new NameLease(setup, "shop");
              leases.put(node, system.systemActorOf(lease.behavior(), "lease", Props.empty()));
              shops.put(node, Transactions.connect(system, lease.guarding(setup.network())));
              return CompletableFuture.completedFuture(true);
            }));
  }

  private CompletableFuture<?> ask(String node) {
    return world.on(node, () -> shops.get(node).inDoubt(world.coordinator));
  }

  private void assertRefused(String node) {
    assertFails(ask(node), Reason.REFUSED, "another running process has the name shop");
  }

  @Test
  void aSecondProcessIsRefusedAndTheFirstGoesOn() {
    connect("n3");
    assertRefused("n3");
    world.await(ask("n2"));
  }

  @Test
  void aRestartAfterACrashIsLetIn() {
    world.sim.node("n2").crash();
    connect("n3");
    world.await(ask("n3"));
  }

  @Test
  void aRestartAfterAStopNeedNotWait() {
    ActorSystem<?> system = world.sim.node("n2").system();
    world
        .sim
        .node("n2")
        .tell((Runnable) () -> Adapter.toClassic(system).stop(Adapter.toClassic(leases.get("n2"))));
    Duration stopped = world.sim.now();
    connect("n3");
    world.await(ask("n3"));
    assertThat(world.sim.now().minus(stopped)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void aNewCoordinatorWaitsForTheHolder() {
    restart("n1");
    lose(from("n2", GetTimestamp.class));
    connect("n3");
    pass(1_000);
    lose(one -> false);
    assertRefused("n3");
    world.await(ask("n2"));
  }

  @Test
  void aHolderThatWasReplacedSaysNothingEvenBeforeItKnows() {
    lose(from("n2", GetTimestamp.class));
    connect("n3");
    world.await(ask("n3"));
    var muted = ask("n2");
    pass(500);
    assertThat(muted).isNotDone();
    lose(one -> false);
    assertRefused("n2");
  }
}
