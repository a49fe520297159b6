package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.owner.OwnedJobRules;
import dev.troupe.mapreduce.protocol.MapReduceMessage.FromDriver;
import dev.troupe.net.users.Login;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides what a driver's request does, as a pure function. */
final class ChainRules {

  /** Of the results that all chains keep: with the jobs, less than a snapshot may have. */
  private static final long MAX_BYTES = 16 << 20;

  private static final int BYTES_OF_A_STATUS = 300;
  private static final int BYTES_OF_A_COUNTER = 10;

  sealed interface Decision {}

  record Stale() implements Decision {}

  /** Tell how this job or chain stands. */
  record Answer(String job) implements Decision {}

  record Begin(String job, JobSpec spec) implements Decision {}

  record Delete(String folder) implements Decision {}

  record Commit(ChainDriver driver) implements Decision {}

  record End(JobStatus result) implements Decision {}

  record Fail(String why) implements Decision {}

  private ChainRules() {}

  static Decision onCall(RegistryState state, FromDriver from) {
    RegisteredChain chain = state.chains().get(from.job());
    if (chain == null || chain.driver().attempt() != from.attempt()) {
      return new Stale();
    }
    DriverCall call = from.call();
    return switch (call.kind()) {
      case HEARTBEAT, LOST, CRASHED -> new Answer(chain.id());
      case RUN -> onRun(state, chain, call);
      case DELETE ->
          call.step() == chain.driver().commits()
              ? differs("deletes the step that it had returned")
              : new Delete(ChainJob.stepFolder(chain.id(), call.step()));
      case COMMIT -> onCommit(chain, call.step());
      case FAILED -> new Fail(call.why());
      case END -> new End(call.result().orElseThrow());
    };
  }

  private static Decision onRun(RegistryState state, RegisteredChain chain, DriverCall call) {
    String id = ChainJob.stepId(chain.id(), call.step());
    RegisteredChain.Step known = chain.steps().get(call.step());
    if (known != null && known.hash() == call.hash()) {
      return new Answer(id);
    } else if (call.step() <= chain.lastStep() || chain.commits()) {
      return differs("has another step " + call.step());
    } else if (call.spec().isEmpty()) {
      return new Answer(chain.id());
    } else if (bytes(state) > MAX_BYTES) {
      return new Fail(
          "the running chains have more steps and counters than the cluster can record; run this"
              + " one without --background and --key");
    }
    return new Begin(
        id, call.spec().get().withParameter(ChainJob.STEP_HASH, Long.toString(call.hash())));
  }

  private static Decision onCommit(RegisteredChain chain, int step) {
    ChainDriver driver = chain.driver();
    if (chain.commits()) {
      return driver.commits() == step ? new Answer(chain.id()) : differs("returns another step");
    }
    RegisteredChain.Step known = chain.steps().get(step);
    boolean done =
        known != null && known.ended().filter(end -> end.phase() == JobPhase.DONE).isPresent();
    return done
        ? new Commit(new ChainDriver(driver.attempt(), driver.node(), step))
        : new Fail("the chain returns a step that has not ended well");
  }

  private static Fail differs(String how) {
    return new Fail(ChainJob.notRepeatable(how));
  }

  /** Why a user's chain may not begin a step: an endless one would make all other chains fail. */
  static Optional<String> overShare(RegistryState state, String chain, Login owner) {
    Map<String, Long> held = new TreeMap<>();
    state.chains().forEach((id, one) -> held.put(id, bytes(one)));
    return OwnedJobRules.overShare(
            owner, chain, 0, held, MAX_BYTES, "bytes for the steps of running chains")
        .map(why -> why + "; run this chain without --background and --key");
  }

  private static long bytes(RegistryState state) {
    return state.chains().values().stream().mapToLong(ChainRules::bytes).sum();
  }

  private static long bytes(RegisteredChain chain) {
    return chain.steps().values().stream()
        .flatMap(step -> step.ended().stream())
        .mapToLong(ChainRules::bytes)
        .sum();
  }

  static long bytes(JobStatus step) {
    return BYTES_OF_A_STATUS
        + step.name().length()
        + step.error().length()
        + step.counters().keySet().stream().mapToLong(n -> n.length() + BYTES_OF_A_COUNTER).sum();
  }
}
