package dev.troupe.app.node.services;

import static dev.troupe.app.node.Commands.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.app.ExitCode;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.net.LaneSettings;
import dev.troupe.testing.Await;
import dev.troupe.tx.Resource;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxApplication;
import dev.troupe.tx.TxId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The role {@code tx} on nodes, with applications that have no journal and no port. */
@Timeout(300)
@Tag("slow")
@Tag("tx")
@Tag("cluster")
class TxServiceTest {
  @TempDir Path folder;

  private final List<ActorSystem<?>> applications = new ArrayList<>();
  private NodesInThisJvm nodes;
  private List<String> voters;

  @AfterEach
  void stopAll() throws Exception {
    applications.forEach(TxServiceTest::stop);
    nodes.stop();
  }

  @Test
  void aDecisionOutlastsTheCoordinatorsNodeAndTheApplication() throws Exception {
    start(3, "troupe.node { roles = [store, gfs], with = [tx] }");
    Till first = new Till();
    first.commits = false;
    TxId decided = sell("shop-1", first);
    stop(applications.get(0));

    String before = tx(nodes.places().get(0), "coordinator");
    nodes.stop(nodes.places().stream().map(Place::name).toList().indexOf(before));
    Till other = new Till();
    TxId later = sell("shop-2", other);
    Await.until(() -> other.committed.contains(later));
    assertThat(inDoubt()).contains(decided.toString(), "till_shop-1");

    first.commits = true;
    TxId undecided = new TxId(1, 1, 1);
    first.prepared.add(undecided);
    connect("shop-1").resource("till", first);
    Await.until(first.prepared::isEmpty);
    assertThat(first.committed).containsExactly(decided);
    assertThat(other.committed).containsExactly(later);
    Await.until(() -> inDoubt().contains("no transaction is in doubt"));
  }

  @Test
  void aVoterWithoutTheRoleRunsItWithPinnedMastersAndRefusesASecondOfOneName() {
    start(
        1,
        """
        troupe.node { roles = [store, gfs], with = [tx], members.n1.roles = [store, gfs] }
        troupe.gfs.master-node = n1
        """);
    Till till = new Till();
    TxId id = sell("shop", till);
    Await.until(() -> till.committed.contains(id));
    assertThat(tx(nodes.places().get(1), "coordinator")).isEqualTo("n1");
    assertThatThrownBy(() -> sell("shop", new Till()))
        .hasMessageContaining("another running process has the name shop");
  }

  /** A single voter gets a worker. */
  private void start(int count, String settings) {
    NodesInThisJvm.configure(folder, settings + "\ntroupe.tx.vote-timeout = 30s");
    nodes = NodesInThisJvm.prepare(folder, count, count == 1 ? 1 : 0);
    nodes.remember();
    nodes.up();
    voters =
        nodes.places().subList(0, count).stream()
            .map(voter -> "127.0.0.1:" + get(voter, "/status").at("/ports/data").asInt())
            .toList();
  }

  private TxApplication connect(String name) {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.parseString("troupe.tx { time-limit = 60s, commit-timeout = 1s }")
                .withFallback(ConfigFactory.defaultReference()));
    applications.add(system);
    return TxApplication.connect(system, LaneSettings.client(name), voters);
  }

  private TxId sell(String name, Till till) {
    TxApplication shop = connect(name);
    Site site = shop.resource("till", till);
    return shop.transactions()
        .run(tx -> tx.enlist(site).thenApply(done -> tx.id()))
        .toCompletableFuture()
        .join();
  }

  private static void stop(ActorSystem<?> application) {
    application.terminate();
    application.getWhenTerminated().toCompletableFuture().join();
  }

  private static String tx(Place node, String field) {
    return get(node, "/status").at("/services/tx/" + field).asText();
  }

  private String inDoubt() {
    return new Commands(folder)
        .run(
            ExitCode.OK,
            "tx",
            "in-doubt",
            "--timeout=60",
            "coordinator@" + String.join(",", voters));
  }

  /** It outlives its application, as a database does. */
  private static final class Till implements Resource {
    final Set<TxId> prepared = ConcurrentHashMap.newKeySet();
    final Set<TxId> committed = ConcurrentHashMap.newKeySet();
    volatile boolean commits = true;

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return CompletableFuture.completedFuture(prepared.add(id));
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      if (!commits) {
        return new CompletableFuture<>();
      }
      committed.add(id);
      return abort(id);
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return CompletableFuture.completedFuture(prepared.remove(id));
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return CompletableFuture.completedFuture(List.copyOf(prepared));
    }
  }
}
