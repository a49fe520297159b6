package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.judge.BankJudge;
import dev.troupe.testkit.judge.History;
import dev.troupe.testkit.judge.Linearizability;
import dev.troupe.testkit.judge.Register;
import dev.troupe.testkit.judge.Serializability;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three groups under redis-benchmark, while a fourth joins and leaves and a node is killed every 20
 * s.
 */
@Tag("soak")
@Tag("store")
@Tag("client")
@Tag("processes")
class ShardsSoak {
  private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("soak.minutes", 2));

  @TempDir Path folder;
  private volatile boolean stopping;

  @Test
  void noWriteIsLostAndHistoriesHold() throws Exception {
    RedisTools.require(RedisTools.BENCHMARK);
    try (Trio trio =
        new Trio(folder)
            .with("troupe.raft.snapshot { log-bytes = 1 MiB, keep-bytes = 64 KiB }")
            .startAll()) {
      Commands troupe = new Commands(trio);
      troupe.run("shards", "join", "kv2", "kv3").ok();
      SocketHistory registers = new SocketHistory(trio, 6);
      Tellers tellers = new Tellers(trio, 6);
      Appenders appenders = new Appenders(trio, 9);
      CompletableFuture<Integer> changes =
          CompletableFuture.supplyAsync(
              () -> joinAndLeave(troupe), task -> new Thread(task).start());
      try (KillRun run = new KillRun(trio, folder, 6, 3, Duration.ofMillis(5))) {
        run.run(TIME, Duration.ofSeconds(20));
        stopping = true;
        History ofRegisters = registers.stop();
        History ofTransfers = tellers.stop();
        History ofLists = appenders.stop();
        SoakReport.write(
            "shards",
            "%s%n%s%n%s%n%s%n%s joins and leaves"
                .formatted(run.report(), registers, tellers, appenders, changes.join()));
        run.assertNothingLost();
        Linearizability.check(ofRegisters, new Register());
        new BankJudge(Tellers.accounts(), 0).check(ofTransfers);
        Serializability.check(ofLists);
        assertThat(appenders.answered()).isGreaterThan(50);
        assertThat(tellers.made()).isGreaterThan(50);
        assertThat(changes.join()).isGreaterThanOrEqualTo(2);
      }
    }
  }

  private int joinAndLeave(Commands troupe) {
    int changes = 0;
    while (!stopping) {
      troupe.run("shards", changes++ % 2 == 0 ? "join" : "leave", "kv4").ok();
    }
    return changes;
  }
}
