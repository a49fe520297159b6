package dev.troupe.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.registry.CommandRules;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays a command that drives its chain itself, against the real registry. */
class CommandChainsTest {

  private static final String CHAIN = "convert-0123456789abcdef";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final DriverCall HEARTBEAT =
      new DriverCall(
          Kind.HEARTBEAT,
          0,
          0,
          Optional.of(CommandRules.describe("Convert", List.of("/in"), "/out")),
          Optional.empty(),
          "");

  @TempDir Path disks;
  private OneOwner jobs;

  @BeforeEach
  void start() {
    jobs = new OneOwner(disks, "CommandChainsTest");
    jobs.putText("/in", 50);
  }

  @AfterEach
  void stop() {
    jobs.close();
  }

  private JobStatus tell(DriverCall call) {
    return jobs.ask(client -> client.forDriver(CHAIN, ChainDriver.COMMAND, call));
  }

  @Test
  void nothingIsStoredThatTheLastReleaseWouldDrive() {
    jobs.world.clusterVersion = 6;
    jobs.world.sim.runFor(Duration.ofSeconds(2));
    assertThatThrownBy(() -> tell(HEARTBEAT)).hasMessageContaining(ChainJob.STALE);
    assertThat(jobs.ask(MapReduceClient::list)).isEmpty();
  }

  @Test
  void aSilentCommandFailsAndMayComeBackToCommit() {
    tell(HEARTBEAT);
    assertThat(jobs.awaitEnd(CHAIN, LIMIT).error()).contains("has been silent");

    tell(HEARTBEAT);
    String step = ChainJob.stepId(CHAIN, 1);
    jobs.ask(client -> client.submit(step, OneOwner.spec("/in", "/step")));
    JobStatus result = jobs.awaitEnd(step, LIMIT);
    assertThat(tell(DriverCall.of(Kind.COMMIT, 0)).phase().isLast()).isFalse();
    jobs.world.sim.node("n1").crash();
    jobs.world.sim.node("n1").restart();
    assertThat(jobs.ask(client -> client.kill(CHAIN)).phase().isLast()).isFalse();

    assertThat(tell(DriverCall.end(result)))
        .extracting(JobStatus::phase, JobStatus::inputs, JobStatus::outputFolder)
        .containsExactly(JobPhase.DONE, List.of("/in"), "/out");
    assertThat(jobs.ask(MapReduceClient::list)).map(JobStatus::job).containsExactly(CHAIN, step);
  }

  @Test
  void aCommandThatHasJustDiedKeepsNoJobFromItsOutput() {
    tell(HEARTBEAT);
    jobs.ask(client -> client.submit("again", OneOwner.spec("/in", "/out")));
    assertThat(jobs.awaitEnd("again", LIMIT).phase()).isEqualTo(JobPhase.DONE);
  }
}
