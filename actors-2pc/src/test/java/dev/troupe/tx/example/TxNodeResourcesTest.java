package dev.troupe.tx.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.ClusterNode;
import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.net.Address;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.tx.Resource;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxNode;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.XaDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Participants on single members, whose lanes have another port at each start. */
@Timeout(240)
@Tag("cluster")
class TxNodeResourcesTest {
  @RegisterExtension
  static final TroupeCluster CLUSTER =
      TroupeCluster.ofVoters(1)
          .workers(1)
          .config("troupe.tx { time-limit = 60s, vote-timeout = 30s, commit-timeout = 1s }")
          .configOfNode(node -> "troupe.cluster.lane.port = 0")
          .with(TxNode::get);

  @Test
  @Tag("slow")
  void aCommitFindsItsResourceAfterAllHaveRestartedAndAnOperatorSeesItWait() {
    TxNode first = CLUSTER.on("n1", TxNode::get);
    CLUSTER.on("w1", TxNode::get).resource("hall", new Hall(List.of(), new CompletableFuture<>()));
    Site hall = first.resourceOn("w1", "hall");
    TxId id = await(first.transactions().run(tx -> tx.enlist(hall).thenApply(done -> tx.id())));

    CLUSTER.names().forEach(CLUSTER::crash);
    CLUSTER.names().forEach(CLUSTER::restart);
    assertThat(inDoubtFromOutside()).flatMap(Unfinished::waitsFor).contains("hall_w1");

    Hall again = new Hall(List.of(id), CompletableFuture.completedFuture(null));
    CLUSTER.on("w1", TxNode::get).resource("hall", again);
    assertThat(again.committed).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(id);
  }

  /** As {@code troupe tx in-doubt coordinator@HOST:PORT} asks. */
  private static List<Unfinished> inDoubtFromOutside() {
    Address lane = CLUSTER.on("n1", ClusterNode::get).lane().address("");
    Site site = Site.at("coordinator", new Address("", lane.host(), lane.port(), ""));
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "operator");
    try (DataLane own = DataLane.open(system, LaneSettings.client("operator"))) {
      return await(Transactions.connect(system, TxSetup.of(system, own, site)).inDoubt(site));
    } finally {
      system.terminate();
    }
  }

  @Test
  void twoNodesShareOneDatabaseUnderOneName(@TempDir Path folder) throws SQLException {
    JdbcDataSource source = new JdbcDataSource();
    source.setURL("jdbc:h2:" + folder.resolve("ledger") + ";LOCK_TIMEOUT=60000");
    try (Connection own = source.getConnection();
        Statement sql = own.createStatement()) {
      sql.execute("create table till (cash int); insert into till values (0)");
      List<CompletionStage<Integer>> payments = new ArrayList<>();
      for (String name : CLUSTER.names()) {
        TxNode node = CLUSTER.on(name, TxNode::get);
        XaDatabase ledger = node.database("ledger", source);
        payments.add(
            node.transactions().run(tx -> ledger.execute(tx, connection -> pay(connection))));
        assertThatThrownBy(() -> node.database("ledger", source)).hasMessageContaining("before");
      }
      payments.forEach(TxNodeResourcesTest::await);
      try (ResultSet row = sql.executeQuery("select cash from till for update")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(20);
      }
      CLUSTER.names().forEach(CLUSTER::crash); // before the database's folder goes
    }
    CLUSTER.names().forEach(CLUSTER::restart);
  }

  private static int pay(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.executeUpdate("update till set cash = cash + 10");
    }
  }

  @Test
  @Tag("slow")
  void aNodeThatStopsEndsWhatIsUnderWayAndTakesNoMore() {
    Transactions transactions = CLUSTER.on("w1", TxNode::get).transactions();
    CompletionStage<String> slow =
        transactions.run(
            tx -> new CompletableFuture<String>().completeOnTimeout("done", 1, TimeUnit.SECONDS));
    CLUSTER.stop("w1");
    assertThat(slow).isCompletedWithValue("done");
    assertThatThrownBy(() -> await(transactions.run(tx -> slow))).hasMessageContaining("stopping");
    CLUSTER.restart("w1");
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static final class Hall implements Resource {
    final CompletableFuture<TxId> committed = new CompletableFuture<>();
    private final List<TxId> prepared;
    private final CompletionStage<?> commits;

    Hall(List<TxId> prepared, CompletionStage<?> commits) {
      this.prepared = prepared;
      this.commits = commits;
    }

    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      committed.complete(id);
      return commits;
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return CompletableFuture.completedFuture(id);
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return CompletableFuture.completedFuture(committed.isDone() ? List.of() : prepared);
    }
  }
}
