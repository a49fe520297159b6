package dev.troupe.mapreduce.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.net.NetKryo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A command's chain with many inputs, in a registry that remembers two jobs. */
class CommandRulesTest {

  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());
  private static final String CHAIN = "convert-0123456789abcdef";
  private static final JobSpec SPEC =
      CommandRules.describe("Convert", Collections.nCopies(500, "/in/a.csv"), "/table");

  private RegistryState state = new RegistryState(2);

  @BeforeEach
  void begin() {
    open(CHAIN, 7);
  }

  private boolean open(String id, long now) {
    return open(state, id, SPEC, now);
  }

  private boolean open(RegistryState judged, String id, JobSpec spec, long now) {
    DriverCall call =
        new DriverCall(DriverCall.Kind.HEARTBEAT, 0, 0, Optional.of(spec), Optional.empty(), "");
    FromDriver from = new FromDriver(null, 1, id, ChainDriver.COMMAND, call);
    CommandRules.open(judged, from, Optional.empty(), now).forEach(this::journal);
    return state.isOfCommand(id);
  }

  private void journal(OfRegistry event) {
    state = state.apply((OfRegistry) CODEC.fromBytes(CODEC.toBytes(event)));
  }

  private void start(String job) {
    journal(AcceptedJobs.of(job, SPEC.withParameters(Map.of()), List.of(), 8));
  }

  private void finish(String job) {
    journal(new JobEnded(job, JobStatuses.of(state.jobs().get(job), JobPhase.DONE, 9)));
  }

  private JobStatus status() {
    return new JobStatuses().of(state, state.chains().get(CHAIN));
  }

  private void fail(String why) {
    journal(new JobEnded(CHAIN, status().failed(why)));
  }

  private boolean isLostAfter(int seconds) {
    return CommandRules.isLost(state, state.chains().get(CHAIN), Duration.ofSeconds(seconds));
  }

  @Test
  void aSilentCommandIsLostOnlyWhenItsStepHasEnded() {
    start(CHAIN + "-step-1");
    assertThat(isLostAfter(31)).isFalse();
    finish(CHAIN + "-step-1");
    assertThat(isLostAfter(29)).isFalse();
    assertThat(isLostAfter(31)).isTrue();
  }

  @Test
  void aSuspendedCommandGoesOnAsTheSameEntry() {
    fail(CommandRules.LOST);
    assertThat(open(CHAIN, 99)).isTrue();
    assertThat(state.ended()).isEmpty();
    assertThat(status().acceptedMillis()).isEqualTo(7);
  }

  @Test
  void aLostCommandThatWasKilledDoesNotGoOn() {
    fail(CommandRules.LOST);
    CommandRules.kill(state, CHAIN).forEach(this::journal);
    assertThat(open(CHAIN, 99)).isFalse();
    assertThat(state.ended()).extracting(JobStatus::error).containsExactly(JobStatus.KILLED);
  }

  @Test
  void aCommandThatWasLostInItsCommitCannotBeKilled() {
    fail(CommandRules.LOST + CommandRules.IN_COMMIT);
    assertThat(CommandRules.kill(state, CHAIN)).isEmpty();
    open(CHAIN, 99);
    assertThat(state.chains().get(CHAIN).commits()).isTrue();
  }

  @Test
  void onlyARunningCommandTakesSteps() {
    assertThat(CommandRules.maySubmit(state, CHAIN + "-step-1")).isTrue();
    assertThat(CommandRules.maySubmit(state, CHAIN + "-step-01")).isFalse();
    fail(JobStatus.KILLED);
    assertThat(CommandRules.maySubmit(state, CHAIN + "-step-1")).isFalse();
  }

  @Test
  void stepsPushOutNoOtherJobAndAreForgottenWithTheirChain() {
    for (String job : List.of("a", CHAIN + "-step-1", CHAIN + "-step-2", CHAIN + "-step-3")) {
      start(job);
      finish(job);
    }
    assertThat(state.chains().get(CHAIN).steps()).containsOnlyKeys(3);
    fail("no");
    assertThat(state.ended())
        .extracting(JobStatus::job)
        .containsExactly("a", CHAIN + "-step-2", CHAIN + "-step-3", CHAIN);
    for (String job : List.of("b", "c")) {
      start(job);
      finish(job);
    }
    assertThat(state.ended()).extracting(JobStatus::job).containsExactly("b", "c");
    assertThat(state.ended().getLast().inputs()).hasSize(100);
    assertThat(state.ended().getLast().omittedInputs()).isEqualTo(400);
  }

  @Test
  void theNumberOfEntriesIsBounded() {
    JobSpec small = CommandRules.describe("Convert", List.of("/in/a.csv"), "/table");
    int listed = 1;
    // The rule adds up all entries for each new one, so the first are judged without the others.
    for (; listed < 990; listed++) {
      assertThat(open(new RegistryState(2), "c-%016x".formatted(listed), small, 0)).isTrue();
    }
    while (listed < 2_000 && open(state, "c-%016x".formatted(listed), small, 0)) {
      listed++;
    }
    assertThat(listed).isBetween(1_000, 1_024);
  }
}
