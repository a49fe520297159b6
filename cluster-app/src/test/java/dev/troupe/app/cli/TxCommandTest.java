package dev.troupe.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.app.ExitCode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.net.DataLane;
import dev.troupe.net.LaneSettings;
import dev.troupe.testing.Await;
import dev.troupe.tx.Coordinator;
import dev.troupe.tx.Resource;
import dev.troupe.tx.ResourceParticipant;
import dev.troupe.tx.Site;
import dev.troupe.tx.Transactions;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSetup;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application's resource has woken up in doubt, and its coordinator is gone. */
@Tag("slow")
@Tag("tx")
class TxCommandTest {
  private static final TxId ID = new TxId(86_400_000, 7, 1);

  private final CompletableFuture<String> ended = new CompletableFuture<>();

  @Test
  void anOperatorSeesWhoIsWaitedForAndResolvesAfterAWarning() {
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.defaultReference());
    try (DataLane lane = DataLane.open(system, LaneSettings.server("shop", "127.0.0.1", 0))) {
      TxSetup setup = TxSetup.of(system, lane, Site.at("head-office", lane.address("tx")));
      system.systemActorOf(
          ResourceParticipant.create(setup, Site.at("till", lane.address("tx")), new InDoubt()),
          "till",
          Props.empty());
      String till = "till@127.0.0.1:" + lane.port() + " --timeout=60 ";

      assertThat(troupe(ExitCode.OK, "tx in-doubt " + till))
          .containsSubsequence(
              ID.toString(), "till", "prepared", "1970-01-02T00:00:00Z", "head-office");
      assertThat(
              troupe(
                  ExitCode.DEGRADED,
                  "tx in-doubt --timeout=1 head-office@127.0.0.1:" + lane.port()))
          .contains("head-office has not answered");
      assertThat(troupe(ExitCode.USAGE, "tx in-doubt till")).contains("NAME@HOST:PORT");
      assertThat(troupe(ExitCode.FAILED, "tx resolve " + till + ID + " commit"))
          .contains("warning", "--force");
      assertThat(ended).isNotDone();
      assertThat(troupe(ExitCode.OK, "tx resolve " + till + ID + " COMMIT --force"))
          .contains("warning");
      assertThat(ended).isCompletedWithValue("commit " + ID);
    } finally {
      system.terminate();
    }
  }

  @Test
  void aWrongGuessIsListedAsAHeuristicOutcomeUntilItIsDismissed(@TempDir Path folder) {
    String plugins =
        "pekko.persistence { journal.plugin = troupe.journal, snapshot-store.plugin = troupe.snapshot-store }";
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "shop",
            ConfigFactory.parseMap(Map.of("troupe.journal.dir", folder.toString()))
                .withFallback(ConfigFactory.parseString(plugins))
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve());
    try (DataLane lane = DataLane.open(system, LaneSettings.server("shop", "127.0.0.1", 0))) {
      TxSetup setup = TxSetup.of(system, lane, Site.at("head-office", lane.address("tx")));
      system.systemActorOf(
          ResourceParticipant.create(setup, Site.at("till", lane.address("tx")), new InDoubt()),
          "till",
          Props.empty());
      String at = "@127.0.0.1:" + lane.port() + " --timeout=60 ";
      String office = "head-office" + at;
      troupe(ExitCode.OK, "tx resolve till" + at + ID + " commit --force");
      system.systemActorOf(Coordinator.create(setup), "head-office", Props.empty());
      Transactions client = Transactions.connect(system, setup);
      Await.until(
          () ->
              !client.heuristicOutcomes(setup.coordinator()).toCompletableFuture().get().isEmpty());

      assertThat(troupe(ExitCode.OK, "tx in-doubt " + office))
          .containsSubsequence(ID.toString(), "till", "heuristic", "an operator has committed it");
      assertThat(troupe(ExitCode.OK, "tx in-doubt --json " + office))
          .contains(
              "\"heuristic\":[{\"id\":\"" + ID + "\",\"site\":\"till\",\"decision\":\"abort\"");
      assertThat(troupe(ExitCode.OK, "tx dismiss " + office + ID)).contains("dismissed");
      assertThat(troupe(ExitCode.FAILED, "tx dismiss " + office + ID))
          .contains("keeps no heuristic outcome");
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private static String troupe(int status, String words) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    assertThat(MainInThisJvm.run(to, to, words.split(" "))).as(said::toString).isEqualTo(status);
    return said.toString();
  }

  private final class InDoubt implements Resource {
    @Override
    public CompletionStage<Boolean> prepare(TxId id) {
      return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletionStage<?> commit(TxId id) {
      return CompletableFuture.completedFuture(ended.complete("commit " + id));
    }

    @Override
    public CompletionStage<?> abort(TxId id) {
      return CompletableFuture.completedFuture(ended.complete("abort " + id));
    }

    @Override
    public CompletionStage<List<TxId>> recover() {
      return CompletableFuture.completedFuture(ended.isDone() ? List.of() : List.of(ID));
    }
  }
}
