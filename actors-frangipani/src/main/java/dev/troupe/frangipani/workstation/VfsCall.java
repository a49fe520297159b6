package dev.troupe.frangipani.workstation;

import dev.troupe.frangipani.CallerRuns;
import dev.troupe.frangipani.Errno;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.FrangipaniException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** One call of a {@code Vfs}. It does nothing until it is started. */
public final class VfsCall<T> {
  private final FrangipaniClient client;
  private final KernelCache kernel;
  private final String subject;
  private final BiConsumer<Mount, Call<T>> work;
  private Predicate<T> repeats = result -> false;
  private Function<Mount, BooleanSupplier> wakeUp;
  private int busyRepeats;
  private boolean outlastsOutages;
  private int limitsSinceOutage;
  private BiConsumer<T, FrangipaniException> reply;
  private Mount mount;
  private Call<T> current;
  private volatile boolean interrupted;

  public VfsCall(
      FrangipaniClient client,
      KernelCache kernel,
      String subject,
      BiConsumer<Mount, Call<T>> work) {
    this.client = client;
    this.kernel = kernel;
    this.subject = subject;
    this.work = work;
  }

  /**
   * After such a result the call waits without locks, for the next tick at most, and runs again
   * with a new time limit.
   */
  public VfsCall<T> repeatWhile(Predicate<T> unfinished, Function<Mount, BooleanSupplier> sooner) {
    repeats = unfinished;
    wakeUp = sooner;
    return this;
  }

  /** After EBUSY the call runs again at the next tick, so many times. */
  public VfsCall<T> repeatIfBusy(int times) {
    busyRepeats = times;
    return this;
  }

  /** The call times out only after a whole time limit in which the cluster has answered. */
  public VfsCall<T> outlastOutages() {
    outlastsOutages = true;
    return this;
  }

  /**
   * Runs on this thread as far as the cache can answer.
   *
   * @param onEnd gets the result within the workstation's actor, or else the failure on any thread
   */
  public void start(BiConsumer<T, FrangipaniException> onEnd) {
    reply = onEnd;
    CallerRuns.lending(() -> submit(work));
  }

  /** Ends a call that still waits with EINTR. It has changed nothing then. */
  public void interrupt() {
    interrupted = true;
    client.submit(
        subject,
        (any, own) -> {
          if (current != null) {
            current.interrupt();
          }
          own.succeed(null);
        },
        new CompletableFuture<Void>());
  }

  private CompletionStage<T> submit(BiConsumer<Mount, Call<T>> attempt) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var unused = result.handle(this::onResult);
    return client.submit(
        subject,
        (at, call) -> {
          mount = at;
          current = call;
          kernel.attachTo(at);
          attempt.accept(at, call);
          if (interrupted) {
            call.interrupt();
          }
        },
        result);
  }

  private Void onResult(T result, Throwable failure) {
    if (failure instanceof FrangipaniException refusal
        && Errno.of(refusal) == Errno.EBUSY
        && busyRepeats-- > 0) {
      repeat(mount, mount.ticks(), () -> false);
    } else if (outlastsOutages && mayBeOutage(failure)) {
      submit(work);
    } else if (failure != null) {
      reply.accept(null, (FrangipaniException) failure);
    } else if (repeats.test(result)) {
      repeat(mount, mount.ticks(), wakeUp.apply(mount));
    } else {
      reply.accept(result, null);
      kernel.onReplied();
    }
    return null;
  }

  private boolean mayBeOutage(Throwable failure) {
    if (!(failure instanceof FrangipaniException late) || late.reason() != Reason.TIMED_OUT) {
      return false;
    }
    limitsSinceOutage =
        mount.problem().isPresent() || mount.isPetalSilent() ? 0 : limitsSinceOutage + 1;
    return limitsSinceOutage < 2;
  }

  private void repeat(Mount last, long tick, BooleanSupplier sooner) {
    submit(
        (at, call) ->
            at.when(
                () -> !at.equals(last) || at.ticks() > tick || sooner.getAsBoolean(),
                () -> work.accept(at, call)));
  }
}
