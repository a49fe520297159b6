package dev.troupe.vmft.wasm;

import dev.troupe.vmft.machine.Nondeterminism;
import dev.troupe.vmft.machine.Output;
import dev.troupe.vmft.machine.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One run of a machine: what it has put out, and whether it has had its share. The share depends
 * only on the calls and on logged readings of the clock, so both copies pause at the same call.
 */
final class Turn implements Nondeterminism {
  private static final int SHARE_OF_CALLS = 4096;
  private static final int BYTES_PER_CALL = 256;
  private static final long SHARE_OF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Carries what the protocol's {@link Nondeterminism} has thrown past the handler of traps. */
  static final class ChanceFailed extends RuntimeException {
    private static final long serialVersionUID = 1;

    ChanceFailed(RuntimeException cause) {
      super(null, cause, false, false);
    }
  }

  final List<Output> outputs = new ArrayList<>();
  long wakeAt = Step.Waiting.AT_ONCE;

  private final Nondeterminism nondeterminism;
  private long calls;
  private long firstReading = -1;
  private boolean late;

  Turn(Nondeterminism nondeterminism) {
    this.nondeterminism = nondeterminism;
  }

  /** Counts a system call, and tells whether the guest should pause before it. */
  boolean isOverAfterCall() {
    if (++calls > 16 * SHARE_OF_CALLS) { // outputs and log entries must stay bounded
      throw new Trap("an endless loop: it makes system calls where it cannot be paused");
    }
    return late || calls > SHARE_OF_CALLS;
  }

  /** Counts the bytes that a call has moved. */
  void moved(int bytes) {
    calls += bytes / BYTES_PER_CALL;
  }

  @Override
  public long clock() {
    try {
      long reading = nondeterminism.clock();
      firstReading = firstReading < 0 ? reading : firstReading;
      late = reading - firstReading > SHARE_OF_NANOS;
      return reading;
    } catch (RuntimeException e) {
      throw new ChanceFailed(e);
    }
  }

  @Override
  public byte[] random(int count) {
    try {
      return nondeterminism.random(count);
    } catch (RuntimeException e) {
      throw new ChanceFailed(e);
    }
  }
}
