package dev.troupe.mapreduce.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.kryo.KryoCodec;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceKryo;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobEnded;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobStarted;
import dev.troupe.mapreduce.protocol.MapReduceEvent.OfRegistry;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.net.Address;
import dev.troupe.net.NetKryo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A chain with two finished steps and its second driver, in a registry that remembers one job. */
class ChainRulesTest {

  private static final KryoCodec CODEC = KryoCodec.of(new MapReduceKryo(), new NetKryo());
  private static final String CHAIN = "chain-0123456789abcdef";
  private static final JobSpec SPEC =
      JobBuilder.describe(new WordCount(), List.of("/in"), "/out", Map.of(), Optional.empty());

  private RegistryState state = new RegistryState(1);

  @BeforeEach
  void runTwoSteps() {
    journal(AcceptedJobs.of(CHAIN, SPEC.withParameters(Map.of(ChainJob.CLASS, "C")), List.of(), 0));
    journal(JobStarted.of(CHAIN, new ChainDriver(1, "n1", 0)));
    for (int step = 1; step <= 2; step++) {
      var begin = (ChainRules.Begin) decide(1, DriverCall.run(step, step, Optional.of(SPEC)));
      journal(new JobAccepted(begin.job(), begin.spec(), List.of(), 0, 0, null, 0));
      JobStatus done = JobStatuses.of(state.jobs().get(begin.job()), JobPhase.DONE, 1);
      journal(new JobEnded(begin.job(), done));
    }
    journal(JobStarted.of(CHAIN, new ChainDriver(2, "n2", 0)));
  }

  private void journal(OfRegistry event) {
    state = state.apply((OfRegistry) CODEC.fromBytes(CODEC.toBytes(event)));
  }

  private ChainRules.Decision decide(int attempt, DriverCall call) {
    var sent = new FromDriver(new Address("n1", "host", 1, "client"), 1, CHAIN, attempt, call);
    return ChainRules.onCall(state, (FromDriver) CODEC.fromBytes(CODEC.toBytes(sent)));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void anEarlierDriverIsRefusedEverything(Kind kind) {
    assertThat(decide(1, DriverCall.of(kind, 2))).isEqualTo(new ChainRules.Stale());
  }

  @Test
  void aStepThatTheHistoryHasForgottenDoesNotRunAgain() {
    assertThat(state.ended()).extracting(JobStatus::job).containsExactly(CHAIN + "-step-2");
    assertThat(decide(2, DriverCall.run(1, 1, Optional.of(SPEC))))
        .isEqualTo(new ChainRules.Answer(CHAIN + "-step-1"));
  }

  @Test
  void theResultIsDecidedOnce() {
    var commit = (ChainRules.Commit) decide(2, DriverCall.of(Kind.COMMIT, 2));
    journal(JobStarted.of(CHAIN, commit.driver()));

    assertThat(decide(2, DriverCall.of(Kind.COMMIT, 2))).isEqualTo(new ChainRules.Answer(CHAIN));
    assertThat(
            List.of(
                decide(2, DriverCall.of(Kind.COMMIT, 1)),
                decide(2, DriverCall.of(Kind.DELETE, 2)),
                decide(2, DriverCall.run(3, 3, Optional.of(SPEC)))))
        .hasOnlyElementsOfType(ChainRules.Fail.class);
  }
}
