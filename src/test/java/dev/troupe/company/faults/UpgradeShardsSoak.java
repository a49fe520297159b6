package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.testkit.judge.BankJudge;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Register;
import dev.troupe.testkit.judge.Serializability;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A store of three groups is upgraded and then spread, while transactions run over its groups. */
@Tag("soak")
@EnabledIfSystemProperty(
    named = "upgrade.from",
    matches = ".+",
    disabledReason = "scripts/soak upgrade-shards runs this")
@Tag("promises")
@Tag("client")
@Tag("processes")
class UpgradeShardsSoak {
  private static final int TRANSACTIONS_PER_STEP = 150;

  private final Path old = Path.of(System.getProperty("upgrade.from"));
  private final Path next = Path.of(System.getProperty("upgrade.to"));

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @AutoClose private Trio trio;
  @AutoClose private KillRun load;
  private Commands troupe;
  private Tellers tellers;
  private Appenders appenders;

  @Test
  void historiesHoldWhileVersionsAreMixed() throws Exception {
    trio =
        new Trio(folder)
            .with("troupe.raft.snapshot { log-bytes = 128 KiB, keep-bytes = 16 KiB }")
            .with("troupe.shards.transfer-pause = 1 ms");
    troupe = new Commands(trio);
    Trio.ALL.forEach(node -> trio.startFrom(old, node));
    awaitReady();
    troupe.run("shards", "join", "kv2", "kv3").ok();
    SocketHistory registers = new SocketHistory(trio, 3);
    tellers = new Tellers(trio, 6);
    appenders = new Appenders(trio, 9);
    load = new KillRun(trio, folder, 3, 3, Duration.ofMillis(20), false);
    awaitMoreTransactions();

    killAndUpgrade(0);

    killAndUpgrade(0); // so that old nodes end what a new one has left in doubt
    troupe.run("shards", "leave", "kv3").ok();
    killAndUpgrade(1);

    troupe.run("shards", "join", "kv3").ok();
    awaitMoreTransactions();
    killAndUpgrade(2);

    assertThat(troupe.run("shards", "spread", "--json").ok().json().path("copies").asInt())
        .isEqualTo(3);
    troupe.run("shards", "join", "kv17").ok();
    awaitMoreTransactions();
    load.run(Duration.ZERO, null);
    History ofRegisters = registers.stop();
    History ofTransfers = tellers.stop();
    History ofLists = appenders.stop();
    SoakReport.write(
        "upgrade-shards", "%s%n%s%n%s%n%s".formatted(load.report(), registers, tellers, appenders));
    load.assertNothingLost();
    Linearizability.check(ofRegisters, new Register());
    new BankJudge(Tellers.accounts(), 0).check(ofTransfers);
    Serializability.check(ofLists);
  }

  private void killAndUpgrade(int node) {
    trio.process(node).kill9();
    trio.startFrom(next, node);
    awaitReady();
    awaitMoreTransactions();
  }

  private void awaitReady() {
    trio.awaitWhole();
    Await.eventually("status is 0", Trio.LIMIT, () -> troupe.run("status").status() == 0);
  }

  private void awaitMoreTransactions() {
    int lists = appenders.answered() + TRANSACTIONS_PER_STEP;
    int transfers = tellers.made() + TRANSACTIONS_PER_STEP / 10;
    Await.eventually(
        "more transactions",
        Trio.LIMIT,
        () -> appenders.answered() >= lists && tellers.made() >= transfers);
  }
}
