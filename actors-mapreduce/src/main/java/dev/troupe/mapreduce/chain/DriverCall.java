package dev.troupe.mapreduce.chain;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import java.util.Optional;

/**
 * A driver's request to the registry. Each may be repeated.
 *
 * @param step counted from 1
 * @param hash of the step as the chain has described it
 */
public record DriverCall(
    Kind kind, int step, long hash, Optional<JobSpec> spec, Optional<JobStatus> result, String why)
    implements KryoMessage {

  /** The requests. Unless said otherwise, the answer is the chain's status. */
  public enum Kind implements KryoMessage {
    HEARTBEAT,
    /** Begins a step if it is new and has a spec. Answered with its status once it has begun. */
    RUN,
    DELETE,
    /** Asks for leave to make this step the output. From then on the chain cannot be killed. */
    COMMIT,
    END,
    /** The chain has thrown something, or cannot be run. */
    FAILED,
    /** The driver has ended through no fault of the chain. */
    LOST,
    /** Its JVM has ended or hangs, which may not happen again. */
    CRASHED
  }

  public static DriverCall of(Kind kind, int step) {
    return new DriverCall(kind, step, 0, Optional.empty(), Optional.empty(), "");
  }

  public static DriverCall run(int step, long hash, Optional<JobSpec> spec) {
    return new DriverCall(Kind.RUN, step, hash, spec, Optional.empty(), "");
  }

  /** The chain has committed its output, or one of its steps has failed. */
  public static DriverCall end(JobStatus result) {
    return new DriverCall(Kind.END, 0, 0, Optional.empty(), Optional.of(result), "");
  }

  public static DriverCall because(Kind kind, String why) {
    return new DriverCall(kind, 0, 0, Optional.empty(), Optional.empty(), why);
  }
}
